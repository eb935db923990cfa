mystery: still-creating
questions:
  - id: no-container
    title: This Pod has an address, but no container. How far did it get?
    setup:
      - kubectl run nginx --image nginx:nope
      - sleep 30s
    commands:
      - run: &columns kubectl get pods -o custom-columns=NODE:.spec.nodeName,IP:.status.podIP,CONTAINER:..containerID
        shows: node-1 10.244.1.2 <none>
    choices:
      - says: Only to the scheduler, which gave it a node and an address.
        because: The scheduler only writes the node's name. The address comes from a CNI plugin on that node.
        reread: 18
      - says: To the kubelet, which is still waiting for a volume.
        because: The volumes come first. Until they're mounted, there's no sandbox that could have an address.
        reread: 16
      - says: To containerd, which has finished its sandbox.
        because: The address belongs to the sandbox, so the volumes and the network are done. The download comes next, and this Pod's image doesn't exist.
    proof:
      - { run: kubectl get pods, shows: ImagePull }

  - id: no-address
    title: This Pod has had a node for two minutes, but still has no address. What could be holding it up?
    manifests: |
      apiVersion: v1
      kind: Pod
      metadata: { name: nginx }
      spec:
        containers:
          - { name: nginx, image: nginx, volumeMounts: [{ name: pages, mountPath: /pages }] }
        volumes:
          - { name: pages, configMap: { name: pages } }
    setup:
      - kubectl apply -f app.yaml
      - sleep 2m
    commands:
      - { run: kubectl get pods, shows: ContainerCreating }
      - { run: *columns, shows: node-1 <none> <none> }
    choices:
      - says: A volume can't be mounted.
        because: The kubelet waits for the volumes before it asks for a sandbox. A slow download or a broken CNI plugin would look the same from here, so read the events.
      - says: The image's name has a typo.
        because: A typo makes the download fail at once. That Pod would show its address, and a status such as `ErrImagePull`.
        reread: 19
      - says: nginx hasn't opened its port yet.
        because: The address doesn't depend on nginx. The sandbox gets it before any of your containers start.
        reread: 18
    proof:
      - run: kubectl get events --field-selector type=Warning -o jsonpath='{..message}'
        shows: configmap "pages" not found

  - id: same-address
    title: nginx stopped, and got a new container. Why does it have the same address?
    setup:
      - kubectl run nginx --image nginx
      - sleep 10s
    commands:
      - run: &restarts kubectl get pods -o custom-columns=IP:.status.podIP,RESTARTS:..restartCount
        shows: 10.244.1.2 0
      - kubectl exec nginx -- sh -c 'kill 1'
      - sleep 10s
      - { run: *restarts, shows: 10.244.1.2 1 }
    choices:
      - says: The CNI plugin gives the same name the same address.
        because: The plugin wasn't asked again. It sets up the network once for each sandbox, however many containers come and go.
        reread: 18
      - says: The address belongs to the sandbox, which didn't stop.
        because: A file holds the sandbox's network open, and the new container joined it. A new Pod gets a new sandbox, and usually another address.
      - says: The kubelet copied it from the old container.
        because: The old container had no address of its own. It used the network namespace that all of the Pod's containers share.
        reread: 17
    proof:
      - { run: kubectl delete pod nginx, shows: deleted }
      - { run: kubectl run nginx --image nginx, shows: created }
      - sleep 10s
      - { run: *restarts, shows: 10.244.1.3 0 }
