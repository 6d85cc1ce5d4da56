site_name: K3s for Cluster API
site_url: https://capk3s.github.io/capk3s/
repo_url: https://github.com/capk3s/capk3s
docs_dir: ../../docs
hooks: [hooks.py]

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  font: false
  features: [content.code.copy, navigation.sections, search.highlight, toc.integrate]
  palette:
  - {media: "(prefers-color-scheme: light)", scheme: default}
  - {media: "(prefers-color-scheme: dark)", scheme: slate}

plugins:
- search:
    separator: '[\s\-,:=/()"]+|\.(?!\d)' # Also finds one part of a field path or an annotation.

markdown_extensions:
- sane_lists
- toc: {permalink: true}
- pymdownx.magiclink
- pymdownx.superfences:
    custom_fences:
    - {name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ""}

nav:
- Home: README.md
- Start:
  - Quick start: quick-start.md
  - Installation: installation.md
  - Operator upgrades: operator-upgrades.md
  - Architecture: architecture.md
  - Coming from cluster-api-k3s: coming-from-cluster-api-k3s.md
- Existing hosts:
  - From three hosts to a cluster: first-cluster.md
  - Logins for up: up-logins.md
  - Networks for up: up-networks.md
  - Up without internet access: up-offline.md
  - If up does not finish: up-troubleshooting.md
  - A cluster that manages itself: self-management.md
  - Providers of a cluster from up: self-managed-providers.md
  - Namespace of a cluster from up: up-namespace.md
  - cert-manager: cert-manager.md
  - Hosts over SSH: ssh.md
  - Sites behind NAT: nat.md
  - Operate existing hosts: existing-host-operations.md
  - k0smotron: k0smotron.md
- Recover:
  - Disaster recovery: disaster-recovery.md
  - Troubleshooting: troubleshooting.md
  - etcd health: etcd.md
  - Restore: restore.md
  - Snapshots: snapshots.md
  - Backup: backup.md
  - Leaked credentials: leaked-credentials.md
- Configure:
  - Templates: templates.md
  - K3s configuration: k3s-configuration.md
  - Bootstrap: bootstrap.md
  - High availability: high-availability.md
  - Hosted control planes: hosted.md
  - Air gap: air-gap.md
  - GitOps: gitops.md
- Operate:
  - Upgrades: upgrades.md
  - In-place updates: in-place-updates.md
  - Worker updates: worker-updates.md
  - Node tasks: node-tasks.md
  - Scaling: scaling.md
  - Remediation: remediation.md
  - Power cuts and slow hosts: small-hosts.md
  - Deletion: deletion.md
  - Monitoring: monitoring.md
  - Sharding: sharding.md
- Secure:
  - Security: SECURITY.md
  - Join token: join-token.md
  - Token rotation: token-rotation.md
  - Worker tokens: worker-tokens.md
  - Certificates: certificates.md
- Reference:
  - Conditions: conditions.md
  - Labels: labels.md
  - Plugins: plugin.md
  - Flags: flags.md
  - Bootstrap API: api/bootstrap.md
  - Control plane API: api/control-plane.md
  - Infrastructure API: api/infrastructure.md
  - Older APIs: api/cluster-api-k3s.md
  - Supported versions: support.md
  - K3s releases: k3s-releases.md
  - Scale: scale.md
  - Testing: testing.md
- Changelog: https://github.com/capk3s/capk3s/blob/main/CHANGELOG.md
