version: "2"

run:
  timeout: 20m

linters:
  default: none
  enable:
    - depguard
    - errcheck
    - govet
    - lll
    - misspell
    - nolintlint
    - revive
    - staticcheck
    - unused
  settings:
    # The layers, from the bottom: api; the shared pkg and internal; a provider's internal, and plugin; controllers; internal/setup and
    # the main packages. Code imports only its own layer and those below. Go itself hides a provider's internal from all other folders.
    depguard:
      rules:
        # API packages import only each other.
        api:
          list-mode: lax
          files:
            - "${base-path}/bootstrap/api/**"
            - "${base-path}/controlplane/api/**"
            - "${base-path}/infrastructure/api/**"
            - "!$test"
          allow:
            - github.com/capk3s/capk3s/bootstrap/api/
            - github.com/capk3s/capk3s/controlplane/api/
            - github.com/capk3s/capk3s/infrastructure/api/
          deny:
            - pkg: github.com/capk3s/capk3s/
        # The shared layer. bootstrap/rendered belongs to it: it is the only entry to the bootstrap provider's renderers.
        shared:
          list-mode: lax
          files:
            - "${base-path}/bootstrap/rendered/**"
            - "${base-path}/internal/**"
            - "${base-path}/pkg/**"
            - "!${base-path}/internal/setup/**"
            - "!${base-path}/pkg/plugin/cmd/**"
            - "!$test"
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/controllers
            - pkg: github.com/capk3s/capk3s/controlplane/controllers
            - pkg: github.com/capk3s/capk3s/infrastructure/controllers
            - pkg: github.com/capk3s/capk3s/internal/setup
            - pkg: github.com/capk3s/capk3s/plugin
        # A provider's controllers are above its internal packages, and no provider imports the controllers of a different one.
        providers:
          list-mode: lax
          files:
            - "${base-path}/bootstrap/**"
            - "${base-path}/controlplane/**"
            - "${base-path}/infrastructure/**"
            - "!$test"
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/controllers
            - pkg: github.com/capk3s/capk3s/controlplane/controllers
            - pkg: github.com/capk3s/capk3s/infrastructure/controllers
            - pkg: github.com/capk3s/capk3s/internal/setup
            - pkg: github.com/capk3s/capk3s/plugin
        # The plugins are beside the providers.
        plugin:
          list-mode: lax
          files:
            - "${base-path}/plugin/**"
            - "!$test"
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/controllers
            - pkg: github.com/capk3s/capk3s/controlplane/controllers
            - pkg: github.com/capk3s/capk3s/infrastructure/controllers
            - pkg: github.com/capk3s/capk3s/internal/setup
        # Commands do not import each other, and the libraries beside them import no command. up is above both.
        plugin-commands:
          list-mode: lax
          files:
            - "${base-path}/plugin/internal/**"
            - "!${base-path}/plugin/internal/up/**"
          deny:
            - pkg: github.com/capk3s/capk3s/plugin/internal/command/
            - pkg: github.com/capk3s/capk3s/plugin/internal/up
        # The binaries contain no test harness and no build tool.
        product:
          list-mode: lax
          files:
            - "${base-path}/main.go"
            - "${base-path}/bootstrap/**"
            - "${base-path}/config/**"
            - "${base-path}/controlplane/**"
            - "${base-path}/infrastructure/**"
            - "${base-path}/internal/**"
            - "${base-path}/pkg/**"
            - "${base-path}/plugin/**"
            - "!$test"
          deny:
            - pkg: github.com/capk3s/capk3s/hack/
            - pkg: github.com/capk3s/capk3s/test/
        # The token and CA packages are below the code that renders bootstrap data.
        keys:
          list-mode: lax
          files:
            - "${base-path}/internal/initialization/**"
            - "${base-path}/pkg/certs/**"
            - "${base-path}/pkg/clustersecret/**"
            - "${base-path}/pkg/k3s/**"
            - "${base-path}/pkg/refusal/**"
            - "${base-path}/pkg/token/**"
            - "!$test"
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/rendered
            - pkg: github.com/capk3s/capk3s/internal/operation/inplace
            - pkg: github.com/capk3s/capk3s/internal/outdated
            - pkg: github.com/capk3s/capk3s/internal/spec/speccheck
        # These packages serve control planes with and without Machines.
        any-owner:
          list-mode: lax
          files: ["${base-path}/controlplane/internal/credentials/**", "${base-path}/controlplane/internal/lifecycle/**", "${base-path}/controlplane/internal/records/**", "${base-path}/controlplane/internal/rotation/**", "${base-path}/controlplane/internal/workload/**", "!$test"]
          deny:
            - pkg: github.com/capk3s/capk3s/controlplane/internal/machines
            - pkg: github.com/capk3s/capk3s/controlplane/internal/snapshots
            - pkg: sigs.k8s.io/cluster-api/util/collections
        # etcd performs no I/O.
        etcd:
          list-mode: lax
          files: ["${base-path}/controlplane/internal/etcd/**", "!$test"]
          deny:
            - pkg: github.com/capk3s/capk3s/controlplane/internal/
            - pkg: k8s.io/client-go
            - pkg: sigs.k8s.io/controller-runtime
        # Bootstrap data is assembled and encoded without a client.
        bootstrap-data:
          list-mode: lax
          files: ["${base-path}/bootstrap/internal/**", "!$test"]
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/rendered
            - pkg: github.com/capk3s/capk3s/internal/spec/speccheck
            - pkg: sigs.k8s.io/controller-runtime
        # nodeconfig does not depend on the format of the bootstrap data.
        nodeconfig:
          list-mode: lax
          files: ["${base-path}/bootstrap/internal/nodeconfig/**", "!$test"]
          allow:
            - github.com/capk3s/capk3s/bootstrap/internal/bootdata
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/internal/
    govet:
      enable:
        - nilness
    lll:
      line-length: 160
      tab-width: 1
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: blank-imports
        - name: context-as-argument
        - name: context-keys-type
        - name: error-return
        - name: error-strings
        - name: error-naming
        - name: exported
          arguments: [checkPrivateReceivers, disableStutteringCheck]
        - name: package-comments
        - name: receiver-naming
        - name: unexported-return
        - name: unused-parameter
        - name: var-declaration
    staticcheck:
      checks: [all, -QF1001, -QF1008]
  exclusions:
    generated: strict
    # Errors of Close, and of printing to a terminal or a log.
    presets: [std-error-handling]
    rules:
      # Helpers of tests explain themselves by their names.
      - path: _test\.go
        linters: [revive]
        text: exported
      # A marker and a URL must each stay on one line.
      - linters: [lll]
        source: '^\s*//( ?\+kubebuilder:|go:)|https?://'

issues:
  max-issues-per-linter: 0
  max-same-issues: 0

formatters:
  enable:
    - gofumpt
    - goimports
  settings:
    goimports:
      local-prefixes:
        - github.com/capk3s/capk3s
    gofumpt:
      module-path: github.com/capk3s/capk3s
  exclusions:
    generated: strict
