#!/usr/bin/env bash
# Runs make targets in order until one fails, and prints the time of each: stages.sh TARGET...
set -uo pipefail

row() { printf '  %-18s %3d min %02d s  %s\n' "$1" $(($2 / 60)) $(($2 % 60)) "$3"; }

status=0 summary=()
for stage in "$@"; do
	if [ $status != 0 ]; then
		summary+=("$(row "$stage" 0 'not run')")
		continue
	fi
	echo "==> make $stage"
	start=$SECONDS result=ok
	"${MAKE:-make}" --jobs=1 "$stage" || { status=$? result=FAILED; }
	summary+=("$(row "$stage" $((SECONDS - start)) $result)")
done

printf '%s\n' '' 'Stages:' "${summary[@]}" "$(row total $SECONDS '')"
exit $status
