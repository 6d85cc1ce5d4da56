# Configures how the API reference is generated from the Go types.
processor:
  ignoreTypes: ["List$"]
  ignoreFields: ["TypeMeta$"]
render:
  kubernetesVersion: "1.36"
  knownTypes:
  - name: ObjectMeta
    package: sigs.k8s.io/cluster-api/api/core/v1beta2
    link: https://pkg.go.dev/sigs.k8s.io/cluster-api/api/core/v1beta2#ObjectMeta
  - name: ContractVersionedObjectReference
    package: sigs.k8s.io/cluster-api/api/core/v1beta2
    link: https://pkg.go.dev/sigs.k8s.io/cluster-api/api/core/v1beta2#ContractVersionedObjectReference
  - name: APIEndpoint
    package: sigs.k8s.io/cluster-api/api/core/v1beta2
    link: https://pkg.go.dev/sigs.k8s.io/cluster-api/api/core/v1beta2#APIEndpoint
  - name: FileSource
    package: github.com/capk3s/capk3s/bootstrap/api/v1beta4
    link: bootstrap.md#filesource
  - name: ServerConfig
    package: github.com/capk3s/capk3s/bootstrap/api/v1beta4
    link: bootstrap.md#serverconfig
  - name: KThreesConfigSpec
    package: github.com/capk3s/capk3s/bootstrap/api/v1beta4
    link: bootstrap.md#kthreesconfigspec
