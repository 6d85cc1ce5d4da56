# Stands in for kube-vip. A server announces $address while its etcd member has a quorum and no other server has the address.
# Like kube-vip, the script leaves the address behind if it is killed.
renewed=0
while :; do
	# kube-vip renews a Lease instead, which needs the API server and the quorum.
	! { nc -w 1 127.0.0.1 "$port" -e true && timeout 2 wget -q -O /dev/null http://127.0.0.1:2381/health; } || renewed=$(date +%s)
	if [ $(($(date +%s) - renewed)) -ge "$vip_renewdeadline" ] || ! arping -q -D -c 1 -w 1 -I eth0 "$address"; then
		ip address del "$address/32" dev eth0
	else
		ip address add "$address/32" dev eth0
		arping -q -U -c 1 -w 1 -I eth0 "$address"
	fi
	sleep "0.$((RANDOM % 900 + 100))"
done 2>/dev/null
