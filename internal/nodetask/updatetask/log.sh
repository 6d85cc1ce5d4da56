# These functions read K3s' log. K3s quotes settings in its errors, and a task's result appears in conditions and events.

# A result can quote the errors of three attempts, and appears in an event.
max_error_length=140

# setting_words prints each word of the values that K3s is configured with. It omits comments, and the names of settings, flags and users.
setting_words() {
	{
		find -L /etc/rancher/k3s "$TASK_DATA_DIR/server/token" -type f ! -name k3s.yaml -exec grep -h '' {} +
		cut -d , -f 1 "$TASK_DATA_DIR/server/cred/passwd"
		# The first argument is the role.
		unit_arguments "$unit" | sed 's/^ [^ ]*//'
		unit_property "$unit" Environment
		unit_property "$unit" EnvironmentFiles | while IFS= read -r file; do
			grep -h '' "${file% (ignore_errors=*}"
		done
	} 2>/dev/null | sed -E '/^[[:space:]]*#/d; s/^[-[:space:]"]*[A-Za-z0-9_+-]*"?(: |:$|=)//; s/--[a-z0-9-]*=//g; s/K10[0-9a-f]*::[a-z]*://' |
		tr -cs 'A-Za-z0-9-' '\n'
}

# is_public WORD reports whether a word is plain text or the name of a flag, and is not among $values.
is_public() {
	printf '%s\n' "$1" | grep -Eqx '[A-Za-z][a-z]{0,19}(-[a-z]{1,19}){0,3}|[A-Z]{2,5}|--[a-z][a-z0-9-]{0,59}|k3s|x509' &&
		! printf '%s\n' "$values" | grep -Fqix -e "$1"
}

# shorten LENGTH replaces the middle words of a longer line with "...". The end stays, because Go's errors have their cause there.
shorten() (
	IFS= read -r line || true
	if [ "${#line}" -gt "$1" ]; then
		start=$(printf %s "$line" | head -c $(($1 * 2 / 5)))
		end=$(printf %s "$line" | tail -c $(($1 * 3 / 5 - 3)))
		start=${start% *} end=${end#* }
		line="${start% ...} ... ${end#... }"
	fi
	printf %s "$line"
)

# last_error SINCE prints the last error with which K3s ended since a time in Unix seconds, or nothing. Every word that could be secret
# is replaced with "...". Errors about a canceled context only follow the error that began the shutdown.
last_error() (
	set +e -f
	values=$(setting_words)
	text=
	for word in $(timeout 10 journalctl --no-pager --output=cat --unit="$unit" --since="@$1" 2>/dev/null | tr -d '\134' | sed -n '
		/context canceled/d
		s/" stack=".*/"/
		s/^time="[^"]*" level=error msg="Shutdown request received: "\(.*\)""$/\1/p
		s/^time="[^"]*" level=fatal msg="\(Error: \)\{0,1\}\(.*\)"$/\2/p
		s/^F[0-9]\{4\} [^]]*] //p
		/^panic: /p' | tail -n 1 | sed 's/"\(--[a-z0-9-]*\)"/\1/g' | shorten 1000); do
		bare=${word%[:,.;]}
		is_public "$bare" || word=...${word#"$bare"}
		[ "$word ${text##* }" = "... ..." ] || text="$text $word"
	done
	printf %s "${text# }" | shorten "$max_error_length"
)
