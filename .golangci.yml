version: "2"

run:
  timeout: 20m

linters:
  default: none
  enable:
    - depguard
    - errcheck
    - govet
    - misspell
    - nolintlint
    - revive
    - staticcheck
    - unused
  settings:
    # The import direction: main, internal/setup, controllers, their internal packages, pkg, the top-level internal packages, the API.
    depguard:
      rules:
        # API packages import only each other.
        api:
          list-mode: lax
          files: ["${base-path}/bootstrap/api/**", "${base-path}/controlplane/api/**", "${base-path}/infrastructure/api/**", "!$test"]
          allow:
            - github.com/capk3s/capk3s/bootstrap/api/
            - github.com/capk3s/capk3s/controlplane/api/
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/
            - pkg: github.com/capk3s/capk3s/controlplane/
            - pkg: github.com/capk3s/capk3s/internal/
            - pkg: github.com/capk3s/capk3s/pkg/
        # Only internal/setup imports a controller.
        below-controllers:
          list-mode: lax
          files: ["${base-path}/main.go", "${base-path}/bootstrap/**", "${base-path}/controlplane/**", "${base-path}/infrastructure/**", "${base-path}/internal/**", "${base-path}/pkg/**", "!${base-path}/internal/setup/**", "!$test"]
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/controllers
            - pkg: github.com/capk3s/capk3s/controlplane/controllers
            - pkg: github.com/capk3s/capk3s/infrastructure/controllers
            - pkg: github.com/capk3s/capk3s/test/
        # pkg imports these packages, so they may use only pkg/k3s and pkg/refusal. inplace and speccheck are above bootstrap/rendered.
        shared-internal:
          list-mode: lax
          files: ["${base-path}/internal/**", "!${base-path}/internal/{operation/inplace,setup,spec/speccheck}/**", "!$test"]
          allow:
            - github.com/capk3s/capk3s/pkg/k3s
            - github.com/capk3s/capk3s/pkg/refusal
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/rendered
            - pkg: github.com/capk3s/capk3s/internal/operation/inplace
            - pkg: github.com/capk3s/capk3s/internal/setup
            - pkg: github.com/capk3s/capk3s/internal/spec/speccheck
            - pkg: github.com/capk3s/capk3s/pkg/
        # The token and CA packages are below the code that renders bootstrap data.
        keys:
          list-mode: lax
          files: ["${base-path}/pkg/certs/**", "${base-path}/pkg/clustersecret/**", "${base-path}/internal/initialization/**", "${base-path}/pkg/k3s/**", "${base-path}/pkg/token/**", "!$test"]
          deny:
            - pkg: github.com/capk3s/capk3s/bootstrap/rendered
            - pkg: github.com/capk3s/capk3s/internal/spec/speccheck
            - pkg: github.com/capk3s/capk3s/internal/outdated
            - pkg: github.com/capk3s/capk3s/plugin
        # These packages serve control planes with and without Machines.
        any-owner:
          list-mode: lax
          files: ["${base-path}/controlplane/internal/credentials/**", "${base-path}/controlplane/internal/lifecycle/**", "${base-path}/controlplane/internal/records/**", "${base-path}/controlplane/internal/rotation/**", "${base-path}/controlplane/internal/workload/**", "!$test"]
          deny:
            - pkg: github.com/capk3s/capk3s/controlplane/internal/machines
            - pkg: github.com/capk3s/capk3s/controlplane/internal/snapshots
            - pkg: sigs.k8s.io/cluster-api/util/collections
        # The plugin's commands do not import each other. Only "up" is composed of other commands.
        plugin-commands:
          list-mode: lax
          files: ["${base-path}/plugin/internal/**", "!${base-path}/plugin/internal/up/**"]
          allow:
            - github.com/capk3s/capk3s/plugin/internal/cli
            - github.com/capk3s/capk3s/plugin/internal/output
            - github.com/capk3s/capk3s/plugin/internal/target
          deny:
            - pkg: github.com/capk3s/capk3s/plugin/internal/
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
