# The store's first write was the node, node-1.
- start scheduler
- start kubelet node-1
- kubectl run nginx --image nginx
- crash nginx
- kubectl get pods
# List what's really on the node.
- ask runtime
