# unstage
exit 1
