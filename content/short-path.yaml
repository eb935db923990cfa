# The short path: the main steps, in order. Contents circles them, the prologue offers them, and they end at the epilogue.
# A page that follows a gap opens with `meanwhile`, one or two sentences about the skipped steps. Backticks mark code.

steps:
  - name: mutating-admission
    meanwhile: >-
      You typed `kubectl run nginx --image nginx`, and kubectl sent a 14-line description of a Pod to the
      cluster’s API server. The server has checked who you are, and that you may create Pods.
  - name: filter
    meanwhile: >-
      The API server checked your Pod, stored it in a database called etcd, and told the scheduler that
      the Pod has no node. Those three programs are part of the control plane, which manages the cluster
      from a node of its own.
  - name: score
  - name: run-pod-sandbox
    meanwhile: >-
      The scheduler bound your Pod to node-1, which means that it had the API server write that node’s name
      into the Pod. The kubelet, node-1’s agent, saw the name, prepared the volume with the Pod’s token, and
      now turns to containerd, the program that runs containers for it.
  - name: image-pull
    meanwhile: >-
      Your Pod’s IP address came from network plugins. containerd called them while it built the sandbox,
      and they connected the sandbox to the node’s network.
  - name: runc
    meanwhile: >-
      The kubelet asked containerd to create a container from the image. Your Pod doesn’t name a command,
      so the container will run the image’s own: a startup script, and then nginx.
  - name: pleg
  - name: status-patch
  - name: first-request
  - name: deleting
  - name: coming-back
  - name: rollout
  - name: node-dies

epilogue:
  meanwhile: >-
    You’ve reached the end of the main steps. They left out the last step, where `kubectl logs` has the API
    server ask the kubelet for a file on the node.
