package bootdata

// snapshotDirFiles returns a command that creates a custom etcd snapshot directory, because K3s only creates the default one. The
// command runs after the user's preK3sCommands, which may mount a volume at that path. If it fails, the bootstrap continues.
func (m Machine) snapshotDirFiles() []File {
	dir := m.Config.Effective("etcd-snapshot-dir")
	if dir == "" {
		return nil
	}
	// The directory name may contain values from cloud-init instance data. Store it in a file rather than in the command, so that
	// the shell never executes those values.
	name := SecretFile(Dir+"/snapshot-dir", []byte(dir))
	name.Rendered, name.Template = true, SettingTemplate
	// Change to <data-dir>/server first, because K3s resolves a relative etcd-snapshot-dir against that directory.
	server := m.Config.DataDir() + "/server"
	command := "(mkdir -p -m 700 " + server + " && cd " + server + ` && mkdir -p -m 700 -- "$(cat ` + name.Path + `)") || true` + "\n"
	return []File{name, SecretFile(Dir+"/preK3sCommands/snapshot-dir", []byte(command))}
}
