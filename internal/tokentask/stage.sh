# stage
exit 1
