# Scripts report to Go code in lines of the form "k3s-report: KEY VALUE". Package hostreport reads them.

# report KEY [VALUE]... succeeds even if the connection has ended. It uses printf, because the echo of dash interprets backslashes.
report() {
	printf 'k3s-report: %s\n' "$*" || true
}

# report_each KEY reports each line of its input as a value.
report_each() {
	sed "s/^/k3s-report: $1 /"
}
