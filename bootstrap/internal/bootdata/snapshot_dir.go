package bootdata

// snapshotDirFiles create a server's custom snapshot directory, because K3s creates only its default one. The command sorts
// after the user's preK3sCommands, which may mount a volume there. Its failure does not keep the server from joining.
func (m Machine) snapshotDirFiles() []File {
	dir := m.Config.Effective("etcd-snapshot-dir")
	if dir == "" {
		return nil
	}
	// The path is in a file, so that instance data in it never becomes shell code.
	name := SecretFile(Dir+"/snapshot-dir", []byte(dir))
	name.Rendered, name.Template = true, SettingTemplate
	// K3s resolves a relative path in its server directory.
	server := m.Config.DataDir() + "/server"
	command := "(mkdir -p -m 700 " + server + " && cd " + server + ` && mkdir -p -m 700 -- "$(cat ` + name.Path + `)") || true` + "\n"
	return []File{name, SecretFile(Dir+"/preK3sCommands/snapshot-dir", []byte(command))}
}
