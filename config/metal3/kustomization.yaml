# Released as metal3-rbac.yaml.
resources:
- rbac.yaml
