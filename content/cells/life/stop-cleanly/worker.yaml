apiVersion: v1
kind: ConfigMap
metadata:
  name: app
data:
  start.sh: |
    echo "Starting the worker"
    sh /app/worker.sh
  worker.sh: |
    save() { sleep 3; echo saved > /dev/termination-log; }
    trap 'save; exit 0' TERM
    while true; do
      echo "Looking for work"
      sleep 60
    done
---
apiVersion: v1
kind: Pod
metadata:
  name: worker
spec:
  containers:
  - name: worker
    image: busybox
    command: [sh, /app/start.sh]
    volumeMounts:
    - name: app
      mountPath: /app
  volumes:
  - name: app
    configMap:
      name: app
