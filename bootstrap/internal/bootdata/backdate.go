package bootdata

// backdatePath is the path of a systemd drop-in that backdates the K3s passwd file. Its name sorts after the drop-in of a
// restore, which rewrites that file.
const backdatePath = "/etc/systemd/system/k3s.service.d/99-backdate-passwords.conf"

// backdateFiles returns the systemd drop-in for [Machine.BackdatePasswords], if the machine needs it.
func (m Machine) backdateFiles() []File {
	if !m.BackdatePasswords || m.Role == Worker {
		return nil
	}
	return []File{{Path: backdatePath, Content: []byte("[Service]\n" + backdate(m.Config.DataDir()))}}
}

// backdate returns a line of a systemd unit that backdates the K3s passwd file before each start. K3s refuses to start if that
// file differs from the copy in the datastore and is newer. It replaces an older file, and then applies the configured tokens.
//
// The time zone is fixed, because K3s may store the timestamp in the datastore, where other servers compare it with their own.
func backdate(dataDir string) string {
	return "ExecStartPre=/bin/sh -c 'TZ=UTC0 touch -ct 200001010000 " + dataDir + "/server/cred/passwd'\n"
}
