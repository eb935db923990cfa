# The platform team sent you this file today.
apiVersion: v1
kind: Config
clusters:
- name: company
  cluster:
    server: https://172.18.0.2:6443
    certificate-authority: ca.crt
users:
- name: you
  user:
    client-certificate: you.crt
    client-key: you.key
contexts:
- name: work
  context:
    cluster: company
    user: you
current-context: work
