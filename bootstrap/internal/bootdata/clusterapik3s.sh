# Replaces shared.sh, and runs the script in $boot_file as cluster-api-k3s did. Failures are ignored unless set -e is on.
# Shell options and IFS are reset between preK3sCommands and postK3sCommands, because they would break bootstrap.sh.
# shellcheck source=/dev/null # The user's commands exist only on the machine.
case $boot_command in
pre*/[a-z]*)
	# A generated command must not replace the options that the user's commands have set.
	. "$boot_file"
	;;
pre*)
	. "$boot_file"
	boot_options=$-
	set +aefuC
	unset boot_ifs
	[ -z "${IFS+set}" ] || boot_ifs=$IFS
	unset IFS
	;;
*)
	# The machine counts as bootstrapped before postK3sCommands, which may exit or reboot and are never repeated.
	mkdir -p "${boot_sentinel%/*}" && echo success >"$boot_sentinel"
	mv "$boot_file" "$boot_dir/post" && sync
	(
		for boot_option in a e f u C; do
			case $boot_options in *$boot_option*) set -$boot_option ;; esac
		done
		[ -z "${boot_ifs+set}" ] || IFS=$boot_ifs
		. "$boot_dir/post"
	)
	boot_status=$?
	[ $boot_status -eq 0 ] || boot_say "postK3sCommands ended with status $boot_status, which is ignored" >&2
	;;
esac
