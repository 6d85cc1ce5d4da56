# restart
exit 1
