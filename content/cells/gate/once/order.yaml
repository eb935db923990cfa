apiVersion: v1
kind: Pod
metadata:
  generateName: order-
spec:
  containers:
  - name: order
    image: nginx
