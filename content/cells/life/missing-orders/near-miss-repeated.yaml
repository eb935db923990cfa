apiVersion: v1
kind: Pod
metadata:
  name: shop
spec:
  volumes:
  - name: logs
    emptyDir: {}
  containers:
  - name: shop
    image: busybox
    command:
    - sh
    - -c
    - |
      while true; do
        echo "order $RANDOM" >> /logs/orders.log
        sleep 4
      done
    volumeMounts:
    - name: logs
      mountPath: /logs
  - name: orders
    image: busybox
    command: [sh, -c, 'while sleep 1; do cat /logs/*; done']
    volumeMounts:
    - name: logs
      mountPath: /logs
