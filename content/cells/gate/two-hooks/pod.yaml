apiVersion: v1
kind: Pod
metadata: { generateName: web- }
spec:
  containers:
  - { name: nginx, image: nginx }
