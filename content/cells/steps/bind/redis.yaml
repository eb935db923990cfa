apiVersion: v1
kind: Pod
metadata:
  name: redis
spec:
  nodeSelector:
    kubernetes.io/hostname: node-1
  containers:
    - name: redis
      image: redis
      resources:
        requests:
          cpu: 1200m
