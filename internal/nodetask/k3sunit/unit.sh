# These functions read a systemd unit. systemd shows ExecStart as "{ path=PROGRAM ; argv[]=NAME ARGUMENT... ; ignore_errors=no ; ... }".

# unit_property UNIT NAME
unit_property() {
	systemctl show --value --property="$2" "$1"
}

# unit_program UNIT prints the path of the file that the unit runs, or nothing.
unit_program() {
	unit_property "$1" ExecStart | sed -n '1s/^{ path=\([^;]*\) ; .*/\1/p'
}

# unit_arguments UNIT prints the arguments of that file, each after a space. They may contain secrets.
unit_arguments() {
	unit_property "$1" ExecStart | sed 's/^{ path=[^;]* ; argv\[\]=[^ ]*//; s/ ; ignore_errors=.*//'
}

# runs_k3s_directly UNIT returns false for a wrapper, which can add flags and variables that the unit does not show. A script is a
# wrapper even if its name is k3s.
runs_k3s_directly() {
	set -- "$(unit_program "$1")"
	case $1 in
	/*/k3s) ! head -c 2 "$1" 2>/dev/null | grep -q '#!' ;;
	*) false ;;
	esac
}
