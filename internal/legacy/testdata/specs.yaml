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
