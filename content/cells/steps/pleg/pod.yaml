apiVersion: v1
kind: Pod
metadata:
  name: nginx
spec:
  restartPolicy: Always
  # How long a container gets to stop before it's killed
  terminationGracePeriodSeconds: 1
  containers:
    - name: nginx
      image: nginx
