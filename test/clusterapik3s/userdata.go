package clusterapik3s

import (
	"bytes"
	"fmt"
	"strings"
	"text/template"

	"sigs.k8s.io/cluster-api/util/certs"
	"sigs.k8s.io/yaml"
)

// Machine is what the bootstrap data of a machine depends on.
type Machine struct {
	// Worker, or else the server that initializes the cluster.
	Worker bool
	// Version of K3s, the Host of the endpoint, and the cluster's token.
	Version, Host, Token string
	// KubeletArg is the one kubelet argument in the spec. Empty means the provider ID from the instance data.
	KubeletArg string
	// The CAs that the server gets.
	ServerCA, ClientCA, EtcdCA *certs.KeyPair
}

// ciphers are those that the provider allows the API server.
const ciphers = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384," +
	"TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305," +
	"TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305,TLS_RSA_WITH_AES_128_GCM_SHA256,TLS_RSA_WITH_AES_256_GCM_SHA384"

var userData = template.Must(template.New("").Delims("<", ">").Funcs(template.FuncMap{
	"ciphers": func() string { return ciphers },
	"indent":  func(pem []byte) string { return strings.ReplaceAll(string(pem), "\n", "\n      ") },
	"yaml": func(key, value string) (string, error) { // with quotes if the value needs them
		line, err := yaml.Marshal(map[string]string{key: value})
		return strings.TrimSpace(string(line)), err
	},
	"ca": func(path string, pair *certs.KeyPair) map[string]any {
		return map[string]any{"path": path, "pair": pair}
	},
}).Parse(`## template: jinja
#cloud-config

write_files:
<- define "ca">
-   path: /var/lib/rancher/k3s/server/tls/<.path>.crt
    owner: root:root
    permissions: '0640'
    content: |
      <indent .pair.Cert>
-   path: /var/lib/rancher/k3s/server/tls/<.path>.key
    owner: root:root
    permissions: '0600'
    content: |
      <indent .pair.Key>
<- end>
<- if not .Worker>
<- template "ca" (ca "server-ca" .ServerCA)>
<- template "ca" (ca "client-ca" .ClientCA)>
<- template "ca" (ca "etcd/server-ca" .EtcdCA)>
<- end>
-   path: /etc/rancher/k3s/config.yaml
    owner: root:root
    permissions: '0640'
    content: |
<- if not .Worker>
      cluster-init: true
      disable-cloud-controller: true
      kube-apiserver-arg:
      - anonymous-auth=true
      - tls-cipher-suites=<ciphers>
      kube-controller-manager-arg:
      - cloud-provider=external
<- end>
      kubelet-arg:
      - <or .KubeletArg "provider-id={{ ds.meta_data.provider_id }}">
      - cloud-provider=external
<- if .Worker>
      server: https://<.Host>:6443
<- else>
      tls-san:
      - <.Host>
<- end>
      <yaml "token" .Token>

runcmd:
  -  curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=<.Version> sh -s - <if .Worker>agent<else>server<end>  && mkdir -p /run/cluster-api && echo success > /run/cluster-api/bootstrap-success.complete
`))

// UserData is the cloud-config that the provider renders for a machine.
func (m *Machine) UserData() ([]byte, error) {
	var out bytes.Buffer
	if err := userData.Execute(&out, m); err != nil {
		return nil, fmt.Errorf("rendering the bootstrap data of a machine: %w", err)
	}
	return out.Bytes(), nil
}
