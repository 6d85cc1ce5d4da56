# These functions check k3s.service. Its command line and environment may contain secrets, so messages never quote them.

# check_environment SOURCE TEXT checks variables, and the flags that ExecStart may take from them.
check_environment() {
	if printf '%s\n' "$2" | grep -Eq "(^|[[:space:]\"'])K3S_(AGENT_)?TOKEN_FILE=[\"']?[^[:space:]\"']"; then
		unsupported "$1 sets K3S_TOKEN_FILE or K3S_AGENT_TOKEN_FILE, which would override the new tokens. Set token and agent-token in $config instead."
	fi
	if printf '%s\n' "$2" | grep -Eo "K3S_CONFIG_FILE=[\"']?[^[:space:]\"']+" | tr -d "\"'" | grep -Fqvx "K3S_CONFIG_FILE=$config"; then
		unsupported "$1 sets K3S_CONFIG_FILE. Remove the variable, and use $config."
	fi
	case $arguments in
	*'$'*) check_flags "$1" "$2" ;;
	esac
}

# check_flags SOURCE TEXT
check_flags() {
	flag="(^|[[:space:]\"'=])--?"
	if printf '%s\n' "$2" | grep -Eq "$flag(t|(agent-)?token(-file)?)[[:space:]=]"; then
		unsupported "$1 passes a token flag to K3s, which would override the new tokens. Set token and agent-token in $config instead."
	fi
	if printf '%s\n' "$2" | grep -Eq "$flag(l|log)[[:space:]=]"; then
		unsupported "$1 passes --log to K3s. With a log file, K3s reports that it is ready even if its token is wrong. Remove the flag."
	fi
	if printf '%s\n' "$2" | grep -Eo "[[:space:]\"']--?(c|config)[[:space:]=][^[:space:]\"']*" | grep -Eqv "[[:space:]=]$config\$"; then
		unsupported "$1 passes --config to K3s. Remove the flag, and use $config."
	fi
}

# check_service fails unless K3s reads its tokens from the configuration files, and the selector learns the result of each start.
check_service() {
	# The checks apply to the unit files as the next boot would read them.
	systemctl daemon-reload
	[ "$(unit_property k3s.service LoadState)" = loaded ] || unsupported "The host has no k3s.service. Token rotation requires the unit of K3s' install script."
	[ "$(unit_property k3s.service Type)" = notify ] || unsupported "k3s.service does not report when K3s is ready. Set Type=notify in the unit."
	[ -e "$TASK_DATA_DIR/server/token" ] ||
		unsupported "$TASK_DATA_DIR/server/token does not exist. Make sure that agentConfig.dataDir matches the host."

	runs_k3s_directly k3s.service ||
		unsupported "k3s.service starts K3s through a different program, which could override the new tokens. Run k3s directly in ExecStart."
	arguments=$(unit_arguments k3s.service)
	# The patterns expect a space after a flag.
	check_flags "ExecStart of k3s.service" "$arguments "
	check_environment "Environment of k3s.service" "$(unit_property k3s.service Environment)"
	check_environment "The environment of systemd" "$(systemctl show-environment)"
	unit_property k3s.service EnvironmentFiles | while IFS= read -r pattern; do
		IFS=
		for file in ${pattern% (ignore_errors=*}; do
			[ ! -f "$file" ] || check_environment "$file" "$(grep -v '^[[:space:]]*[#;]' "$file")"
		done
	done

	for file in $(unit_property k3s.service DropInPaths); do
		if [ "$file" != "$backdating_unit" ] && sorts_after "${file##*/}" "${selector_unit##*/}" &&
			grep -Eq '^[[:space:]]*(ExecStartPre|ExecStartPost|Restart|StartLimit[A-Za-z]*)[[:space:]]*=' "$file"; then
			unsupported "$file could disable the operator's drop-ins. Rename it so that it sorts before ${selector_unit##*/}."
		fi
	done
}
