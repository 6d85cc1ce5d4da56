# Restarts K3s if its certificates expire soon, because it renews them only when it starts: renew.sh DATA-DIR UNIT
# Requests for node tasks take the same lock.
cd "$1" && exec 9<. && flock -n 9 || exit 0
[ ! -d capk3s/task ] || [ -e capk3s/task/result ] || exit 0

# K3s writes this file at each start. If it is recent, a further restart would not help.
own=agent/client-kubelet.crt
[ -n "$(find $own -mtime +6)" ] && systemctl is-active -q "$2" || exit 0

# The restart is due 35 to 55 days before the expiry. The hour depends on the certificate, so that servers keep their quorum.
due=$(date -ud "$((840 + $(cksum <$own | cut -d ' ' -f 1) % 480)) hours" +%y%m%d%H%M%S)

# A server keeps its other certificates until shortly before their expiry, so they can be older. The second time in a certificate is
# its expiry. Many hosts have no OpenSSL.
for file in $own server/tls/*-kube-apiserver.crt; do
	[ ! -e "$file" ] || sed '1d;/-/,$d' "$file" | base64 -d | tr -c 0-9Z '\n' | grep -Eo '[0-9]{12}Z' | sed -n 2p
done | while read -r expiry; do
	[ "${expiry%Z}" -gt "$due" ] || exec systemctl restart "$2"
done
