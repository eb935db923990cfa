apiVersion: v1
kind: Config
clusters:
- name: here
  cluster:
    server: https://172.18.0.2:6443
users:
- name: robot
  user:
    tokenFile: robot.token
contexts:
- name: ci
  context:
    cluster: here
    user: robot
    namespace: ci
current-context: ci
