apiVersion: v1
kind: Config
clusters:
- name: kubernetes
  cluster:
    server: https://10.0.9.5:6443
contexts:
- name: prod
  context:
    cluster: kubernetes
    user: kubernetes-admin
current-context: prod
