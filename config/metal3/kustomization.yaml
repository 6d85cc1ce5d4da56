# This kustomization is released as metal3-rbac.yaml.
resources:
- rbac.yaml
