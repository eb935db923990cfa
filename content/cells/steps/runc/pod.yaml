apiVersion: v1
kind: Pod
metadata:
  name: nginx
spec:
  restartPolicy: Never # One try is enough here.
  containers:
    - name: nginx
      image: nginx
