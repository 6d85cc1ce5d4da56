#!/usr/bin/env bash
# Runs make targets in order until one fails, and prints the time of each: stages.sh TARGET...
# Targets that are joined by + run at the same time.
set -uo pipefail

row() { printf '  %-24s %3d min %02d s  %s\n' "$1" $(($2 / 60)) $(($2 % 60)) "$3"; }

status=0 summary=()
for stage in "$@"; do
	if [ $status != 0 ]; then
		summary+=("$(row "$stage" 0 'not run')")
		continue
	fi
	echo "==> make $stage"
	start=$SECONDS result=ok
	IFS=+ read -ra targets <<<"$stage"
	"${MAKE:-make}" --jobs=${#targets[@]} "${targets[@]}" || { status=$? result=FAILED; }
	summary+=("$(row "$stage" $((SECONDS - start)) $result)")
done

printf '%s\n' '' 'Stages:' "${summary[@]}" "$(row total $SECONDS '')"
exit $status
