apiVersion: v1
kind: Config
clusters:
- name: shop
  cluster:
    server: https://172.18.0.2:6443
users:
- name: you
  user:
    tokenFile: your.token
contexts:
- name: shop
  context:
    cluster: shop
    user: you
current-context: shop
