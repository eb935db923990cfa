apiVersion: v1
kind: Pod
metadata: { name: risky }
spec:
  initContainers:
  - name: sysctl
    image: busybox
    securityContext: { privileged: true }
  containers:
  - name: nginx
    image: nginx
