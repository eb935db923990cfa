mystery: no-answer
questions:
  - id: refused
    title: The Pod is ready. Why does the Service refuse the request?
    setup:
      - kubectl run nginx --image nginx
      - kubectl create service clusterip web --tcp 80:80
      - sleep 10s
    commands:
      - { run: kubectl get pods --show-labels, shows: run=nginx }
      - { run: "kubectl get service web -o jsonpath='{.spec.selector}'", shows: '{"app":"web"}' }
      - { run: kubectl exec nginx -- curl -sS web, shows: (7) }
    choices:
      - says: The Service's own process has crashed.
        because: A Service has no process. It's an address, and rules on each node swap that for a Pod's address.
        reread: 24
      - says: The Service's selector doesn't match the Pod's labels.
        because: The Service looks for `app=web`, and the Pod has `run=nginx`. So the rules have no Pod to lead to, until you add the label.
      - says: A Service only works with the Pods of a Deployment.
        because: A Service doesn't care what created a Pod. It takes any ready Pod in its namespace that its selector matches.
        reread: 24
    proof:
      - { run: kubectl label pod nginx app=web, shows: labeled }
      - sleep 5s
      - { run: kubectl exec nginx -- curl -s web | grep title, shows: Welcome to nginx! }

  - id: two-pods
    title: This Deployment wants one Pod, and you've just deleted it. Why are there two?
    setup:
      - kubectl create deployment web --image busybox -- sleep 1d
      - sleep 1m
    commands:
      - { run: kubectl delete pods -l app=web --wait=false, shows: deleted }
      - sleep 10s
      - { run: kubectl get pods, shows: Terminating }
    choices:
      - says: The kubelet restarted the Pod under a new name.
        because: The kubelet restarts containers inside a Pod. A new name means a new Pod, which a controller created.
        reread: 26
      - says: Deleting a Pod starts a rollout.
        because: A rollout starts when the template changes. Both names have the same middle part, so they come from the same template.
        reread: 27
      - says: The ReplicaSet doesn't count a Pod that's shutting down.
        because: Its controller made a replacement right away. The old Pod's process ignores SIGTERM, so it stays until its 30 seconds are up.
    proof:
      - sleep 30s
      - { run: kubectl get pods, shows: 1/1 Running }

  - id: dead-node
    title: nginx's node lost power two minutes ago. Why does the Pod still say `Running`?
    setup:
      - kubectl run nginx --image nginx
      - sleep 30s
      - faults: [{ component: node-1 }]
      - sleep 2m
    commands:
      - { run: kubectl get node node-1, shows: NotReady }
      - { run: kubectl get pods, shows: nginx 1/1 Running }
    choices:
      - says: That's the last thing that its kubelet reported.
        because: A dead kubelet can't report that its containers are gone. By default, Kubernetes gives the node about six minutes to come back, and then starts to delete its Pods.
      - says: The Pod has moved to another node.
        because: A Pod never moves. At best, a controller replaces it with a new one, and this Pod has no controller.
        reread: 26
      - says: The control plane hasn't noticed that anything is wrong.
        because: It has noticed, because the node says `NotReady`. But it can't tell a dead node from one that's only cut off.
        reread: 28
    proof:
      - sleep 5m
      - { run: kubectl get pods, shows: Terminating }
