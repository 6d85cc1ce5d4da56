# finish
exit 1
