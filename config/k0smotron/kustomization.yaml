# This kustomization is released as k0smotron-rbac.yaml.
resources:
- rbac.yaml
