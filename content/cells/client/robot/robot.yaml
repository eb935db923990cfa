apiVersion: v1
kind: Config
clusters:
- name: here
  cluster:
    server: https://172.18.0.2:6443
    certificate-authority: ca.crt
users:
- name: robot
  user:
    tokenFile: robot.token
