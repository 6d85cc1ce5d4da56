name: Bug
description: Something doesn't work as the documentation says
labels: [bug]
body:
- type: markdown
  attributes:
    value: |
      [Troubleshooting](https://github.com/capk3s/capk3s/blob/main/docs/troubleshooting.md) covers common problems. Report vulnerabilities [privately](https://github.com/capk3s/capk3s/security/advisories/new).
- type: textarea
  id: what
  attributes:
    label: What happened, and what did you expect?
  validations: {required: true}
- type: textarea
  id: version
  attributes:
    label: Output of `clusterctl k3s version`
    render: text
  validations: {required: true}
- type: textarea
  id: status
  attributes:
    label: Output of `clusterctl k3s status NAME`
    description: The output contains no tokens or keys.
    render: text
  validations: {required: true}
- type: textarea
  id: more
  attributes:
    label: How can we reproduce it?
    description: Include your manifests, the infrastructure provider, and the operator's log from that time. Remove tokens, keys and kubeconfigs.
