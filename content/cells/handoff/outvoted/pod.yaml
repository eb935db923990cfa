apiVersion: v1
kind: Pod
metadata: { name: nginx }
spec:
  containers:
  - { name: nginx, image: nginx }
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        preference:
          matchExpressions:
          - { key: price, operator: In, values: [low] }
