apiVersion: v1
kind: Config
clusters:
- name: staging
  cluster:
    server: https://10.0.7.2:6443
contexts:
- name: staging
  context:
    cluster: staging
    user: kubernetes-admin
current-context: staging
