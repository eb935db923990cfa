# This file was already on your laptop.
apiVersion: v1
kind: Config
clusters:
- name: staging
  cluster:
    server: https://10.0.9.5:6443
    certificate-authority: staging.crt
- name: company
  cluster:
    server: https://172.18.0.2:6443
    certificate-authority: company.crt
users:
- name: sam
  user:
    token: 4f1c9a7e
contexts:
- name: staging
  context:
    cluster: staging
    user: sam
