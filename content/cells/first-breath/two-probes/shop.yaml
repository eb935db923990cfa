apiVersion: v1
kind: Pod
metadata:
  name: shop
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: shop
    image: busybox
    command: # A stand-in for the shop, with its two pages.
    - sh
    - -c
    - cd /tmp; touch alive database; httpd -f -p 8080
    livenessProbe:
      httpGet:
        path: /database
        port: 8080
      periodSeconds: 5
