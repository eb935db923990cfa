apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: developer }
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, create, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: developers }
subjects:
- { kind: User, name: jane }
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: developer
