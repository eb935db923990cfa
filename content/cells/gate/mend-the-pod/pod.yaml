apiVersion: v1
kind: Pod
metadata:
  name: Web
spec:
  restartPolicy: Sometimes
  containers:
  - name: app
    image: nginx
    ports:
    - name: the-front-door-80
      containerPort: 80
    resources:
      requests:
        memory: 128Mi
      limits:
        memory: 64Mi
    volumeMounts:
    - name: date
      mountPath: /data
  volumes:
  - name: data
    emptyDir: {}
