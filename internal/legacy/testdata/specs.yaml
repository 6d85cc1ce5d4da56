# The KThreesConfigSpecs from which the releases rendered the files in the directories beside this one.
default: {}
gzip:
  compression: gzip
  preK3sCommands: [echo pre]
templated:
  agentConfig:
    nodeName: "{{ ds.meta_data.local_hostname }}"
  preK3sCommands: ["echo {{ v1.region }} ${#HOME}"]
full: &full
  profile: cis
  agentConfig:
    dataDir: /data/k3s
    nodeLabels: [a=1, b=2]
    nodeTaints: ["dedicated=x:NoSchedule"]
    cloudProvider: external
    kubeletArgs: [max-pods=50]
    kubeProxyArgs: [proxy-mode=ipvs]
    selinux: false
    kubeletConfiguration: {shutdownGracePeriod: 30s}
    extraConfig: {snapshotter: native, debug: true, lb-server-port: 6445}
    registries:
      contentFrom:
        secret: {name: content, key: registries}
  install:
    scriptURL: https://mirror.example/install.sh
    artifactURL: https://mirror.example/download
  proxy:
    httpsProxy: http://proxy.example:3128
    noProxy: [.example]
  files:
  - {path: /etc/motd, content: "hello\n", owner: "root:adm", permissions: "0640"}
  - {path: /etc/hosts, content: "192.0.2.1 registry.example\n", append: true}
  - {path: /etc/blob, content: AAEC, encoding: base64}
  - path: /etc/secret
    contentFrom:
      secret: {name: content, key: key}
  preK3sCommands: [echo one, echo two]
  postK3sCommands: [echo three]
ignition:
  <<: *full
  format: ignition
  ignition:
    additionalConfig: '{"ignition": {"version": "3.4.0"}, "passwd": {"users": [{"name": "core"}]}}'
# Settings from which the operator now renders a different config.yaml. Only v0.6.0 has data for it.
corrected:
  profile: cis
  agentConfig:
    nodeLabels: ["a=1,b=2"]
    nodeTaints: ["a:NoSchedule,b:NoExecute"]
    nodeIPs: [192.0.2.1, "2001:db8::1"]
    kubeletArgs: [--streaming-connection-idle-timeout=1h]
    kubeletConfiguration: {tlsCipherSuites: [TLS_AES_256_GCM_SHA384]}
  files:
  - {path: /etc/rancher/k3s/config.yaml.d/10-own.yaml, content: "data-dir: /data\nprotect-kernel-defaults: false\n"}
