# These functions check and edit the K3s configuration files. They understand YAML in block style, with each top-level key at the
# start of a line. Messages name files and keys, never values.

unsupported() {
	fail UnsupportedConfig "$1"
}

# sorts_after A B succeeds if K3s and systemd read a drop-in named A after one named B.
sorts_after() {
	[ "$(printf '%s\n' "$1" "$2" | sort | tail -n 1)" != "$2" ]
}

# each_config_file COMMAND runs COMMAND FILE for every file that K3s reads, except the override.
each_config_file() {
	"$1" "$config"
	for file in "$config.d"/.* "$config.d"/*; do
		case $file in
		"$override") ;;
		*.[yY][aA][mM][lL] | *.[yY][mM][lL]) [ ! -f "$file" ] || "$1" "$file" ;;
		esac
	done
}

# classify LINE sets $kind to blank, nested, key or unknown. For a key, it also sets $key and $value.
classify() {
	kind=unknown key='' value=''
	case ${1#"${1%%[![:space:]]*}"} in
	'' | '#'*) kind=blank && return ;;
	esac
	case $1 in
	[[:space:]]* | - | -[[:space:]]*) kind=nested ;;
	*: | *:[[:space:]]*)
		key=${1%%:*} value=${1#*:}
		key=${key%"${key##*[![:space:]]}"} value=${value#"${value%%[![:space:]]*}"}
		case $key in
		\"*\" | \'*\') key=${key#?} && key=${key%?} ;;
		esac
		case $key in
		'' | *[!A-Za-z0-9_.+-]*) ;;
		*) kind=key ;;
		esac
		;;
	esac
}

# is_block_style FILE succeeds if the file is a single mapping whose keys all start a line.
is_block_style() {
	has_key=false
	while IFS= read -r line || [ -n "$line" ]; do
		classify "$line"
		case $kind in
		key) has_key=true ;;
		nested) $has_key || return 1 ;;
		unknown) { ! $has_key && [ "${line%[[:space:]]}" = --- ]; } || return 1 ;;
		esac
	done <"$1"
}

check_editable() {
	{ [ -f "$1" ] && [ ! -L "$1" ] && [ -w "$1" ] && [ -w "${1%/*}" ]; } ||
		unsupported "$1 cannot be replaced. Make it a regular file in a writable directory."
}

# shellcheck disable=SC2094 # The file is only read.
check_config_file() {
	if ! is_block_style "$1"; then
		if [ "$1" = "$config" ] || grep -Eq "(^|[^A-Za-z0-9_-])(t|l|log|(agent-)?token(-file)?)[+]?[\"']?[[:space:]]*(:|$)" "$1"; then
			unsupported "$1 cannot be edited safely. Rewrite it as one YAML document in block style, with unindented keys."
		fi
		return 0
	fi
	while IFS= read -r line || [ -n "$line" ]; do
		classify "$line"
		case $key in
		t | t+ | token+ | agent-token+ | token-file | token-file+ | agent-token-file | agent-token-file+)
			unsupported "$1 sets $key, which would override the new tokens. Set token and agent-token in $config instead."
			;;
		l | l+ | log | log+)
			case $value in
			'""' | "''") ;;
			*) unsupported "$1 sets $key. With a log file, K3s reports that it is ready even if its token is wrong. Remove the setting." ;;
			esac
			;;
		token | agent-token)
			check_editable "$1"
			if [ "$1" != "$config" ] && sorts_after "$1" "$override"; then
				unsupported "$1 sets $key, which would override the new tokens. Move the setting to $config."
			fi
			case $value in
			'&'* | '!'*'&'*) unsupported "$1 defines a YAML anchor at $key. Remove the anchor." ;;
			esac
			;;
		esac
	done <"$1"
}

# check_config fails unless the override takes effect and store_tokens can edit the files.
check_config() {
	check_editable "$config"
	if [ -e "$override" ] && [ "$(current)" = config ]; then
		unsupported "$override is reserved for the operator. Move its settings to $config."
	fi
	[ ! -e "$config.d" ] || [ -w "$config.d" ] || unsupported "$config.d is read-only. Make it writable."
	each_config_file check_config_file
}
