apiVersion: v1
kind: Pod
metadata:
  name: web
spec:
  containers:
  - name: web
    image: nginx
    command: [nginx-debug]
    env:
    - name: SOUP
      value: tomato
    volumeMounts:
    - name: page
      mountPath: /etc/nginx/templates
  volumes:
  - name: page
    configMap:
      name: page
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: page
data:
  default.conf.template: |
    server { location / { return 200 "Today: $SOUP"; } }
