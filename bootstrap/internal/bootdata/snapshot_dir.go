package bootdata

// snapshotDirFiles returns a script that creates the directory set in etcd-snapshot-dir, and a file that holds the directory's
// path. It returns nil if etcd-snapshot-dir is not set. K3s creates its default snapshot directory, but not a custom directory.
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
	// End with "|| true", so that the bootstrap continues if the directory cannot be created.
	command := "(mkdir -p -m 700 " + server + " && cd " + server + ` && mkdir -p -m 700 -- "$(cat ` + name.Path + `)") || true` + "\n"
	// The script runs after the user's preK3sCommands, which may mount a volume at the snapshot directory's path.
	return []File{name, SecretFile(Dir+"/preK3sCommands/snapshot-dir", []byte(command))}
}
