apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: report
rules:
- apiGroups: [""]
  resources: ["*"]
  verbs: ["*"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: report
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: report
subjects:
- kind: ServiceAccount
  name: report
  namespace: default
