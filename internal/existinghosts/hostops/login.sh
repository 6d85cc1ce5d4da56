# These functions run as the login's user, with that user's PATH. They change nothing.

# describe_login reports the address at which sshd has accepted the connection, and the source of the default IPv4 route. It sends no packet.
describe_login() {
	report connection "$SSH_CONNECTION"
	PATH=$PATH:/usr/sbin:/sbin ip -4 route get 203.0.113.1 2>/dev/null | sed -n 's/.* src \([^ ]*\).*/\1/p' | report_each source
}

# check_sudo reports why sudo fails, or that it is missing, followed by the command that installs it.
check_sudo() {
	if command -v sudo >/dev/null; then
		LC_ALL=C sudo -n sh -c : 2>&1 | report_each sudo
		return
	fi
	report no-sudo
	for install in 'apt-get install -y' 'dnf install -y' 'yum install -y' 'zypper install -y' 'apk add' 'pacman -S --noconfirm'; do
		! PATH=$PATH:/usr/sbin:/sbin command -v "${install%% *}" >/dev/null || { report install "$install sudo" && break; }
	done
}
