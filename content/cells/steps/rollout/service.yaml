apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  # Usually, you leave this out, and the API server picks one.
  clusterIP: 10.97.19.125
  selector:
    app: web
  ports:
  - port: 80
