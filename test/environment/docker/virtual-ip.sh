# Stands in for kube-vip. A server announces $address while it listens on $port and no other server has the address.
# Like kube-vip, the script leaves the address behind if it is killed.
while :; do
	if ! nc -w 1 127.0.0.1 "$port" -e true || ! arping -q -D -c 1 -w 1 -I eth0 "$address"; then
		ip address del "$address/32" dev eth0
	else
		ip address add "$address/32" dev eth0
		arping -q -U -c 1 -w 1 -I eth0 "$address"
	fi 2>/dev/null
	sleep "0.$((RANDOM % 900 + 100))"
done
