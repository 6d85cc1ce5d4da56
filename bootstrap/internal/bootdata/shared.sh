# Runs the command in $boot_file in the shell of bootstrap.sh, which sources this file.
# The options and the IFS that a command sets apply to later commands, but are off in between: they would break bootstrap.sh.
for boot_option in a e f u C; do
	case $boot_options in *$boot_option*) set -$boot_option ;; esac
done
[ -z "${boot_ifs+set}" ] || IFS=$boot_ifs
# shellcheck source=/dev/null # The user's commands exist only on the machine.
. "$boot_file" || boot_fail "$boot_command ended with status $?"
boot_options=$-
set +aefuC
unset boot_ifs
[ -z "${IFS+set}" ] || boot_ifs=$IFS
unset IFS
