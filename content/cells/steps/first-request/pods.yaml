apiVersion: v1
kind: Pod
metadata:
  name: web-1
  labels: {app: web}
spec:
  nodeName: node-2
  containers:
  - name: web
    image: nginx
    readinessProbe:
      tcpSocket:
        port: 80
      periodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-2
  labels: {app: web}
spec:
  nodeName: node-2
  containers:
  - name: web
    image: nginx
    readinessProbe:
      tcpSocket:
        port: 80
      periodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-3
  labels: {app: web}
spec:
  nodeName: node-2
  containers:
  - name: web
    image: nginx
    readinessProbe:
      tcpSocket:
        port: 80
      periodSeconds: 1
