apiVersion: v1
kind: Pod
metadata:
  name: sleeper
spec:
  containers:
  - name: sleeper
    image: busybox
    command: [sleep, infinity]
    securityContext:
      runAsUser: 0
