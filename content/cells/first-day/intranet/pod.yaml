# Copied from the wiki.
apiVersion: v1
kind: Pod
metadata:
  name: intranet
spec:
  nodeSelector:
    pool: large
  containers:
  - name: intranet
    image: private.example.com/library/nginx
    resources:
      limits:
        cpu: 4
        memory: 256Mi
