mystery: stuck-pending
questions:
  - id: no-events
    title: This new Pod has waited for a minute, and it has no events. What's the likely reason?
    setup:
      - faults: [{ component: kube-scheduler }]
      - kubectl run nginx --image nginx
      - sleep 1m
    commands:
      - { run: kubectl get pods, shows: nginx 0/1 Pending }
      - { run: kubectl events --for pod/nginx, shows: No events found }
    choices:
      - says: No node passed the filters.
        because: Then the scheduler would have written an event, with its reasons for ruling out the nodes.
        reread: 13
      - says: The scheduler isn't running.
        because: The API server stores a Pod whether or not a scheduler is watching. When we start the scheduler again, it finds the Pod by itself.
      - says: Two nodes have the same score.
        because: A tie doesn't hold up a Pod. The scheduler takes one of the best nodes, and goes on.
        reread: 14
    proof:
      - faults: []
      - sleep 30s
      - { run: kubectl get pods, shows: nginx 1/1 Running }

  - id: idle-but-full
    title: This nginx needs one CPU, and all other Pods are idle. Why is there no CPU for nginx?
    manifests: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: idle }
      spec:
        replicas: 5
        selector: { matchLabels: { app: idle } }
        template:
          metadata: { labels: { app: idle } }
          spec:
            containers:
              - { name: idle, image: nginx, resources: { requests: { cpu: 900m } } }
    setup:
      - kubectl apply -f app.yaml
      - sleep 10s
      - >-
        kubectl run nginx --image nginx --override-type strategic --overrides
        '{"spec":{"containers":[{"name":"nginx","resources":{"requests":{"cpu":"1"}}}]}}'
      - sleep 10s
    commands:
      - {
          run: "kubectl get pod nginx -o jsonpath='{.status.conditions[0].message}'",
          shows: 3 Insufficient cpu,
        }
    choices:
      - says: The other Pods have requested it.
        because: The scheduler adds up requests, and doesn't look at what the Pods use. A CPU that's reserved is taken, even if it has nothing to do.
      - says: The other Pods were busy a moment ago.
        because: The scheduler never measures what Pods use, so it doesn't know whether they're busy.
        reread: 13
      - says: The nodes scored too low.
        because: Scores only rank the nodes that passed the filters, and there's no minimum. Here, no node got that far.
        reread: 14
    proof:
      - run: kubectl get pods -o custom-columns=NAME:.metadata.name,REQUEST:.spec..requests.cpu,NODE:.spec.nodeName
        shows: 900m node-1

  - id: stays-put
    title: You cordoned node-1 five minutes ago. Why is nginx still there?
    setup:
      - kubectl run nginx --image nginx
      - sleep 10s
      - kubectl cordon node-1
      - sleep 5m
    commands:
      - { run: kubectl get node node-1, shows: SchedulingDisabled }
      - {
          run: "kubectl get pods -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName",
          shows: nginx node-1,
        }
    choices:
      - says: The scheduler hasn't checked the nodes since then.
        because: The scheduler doesn't have to check. It has a watch open, so it got the news right away.
        reread: 12
      - says: node-1 still has the highest score.
        because: The nodes were scored when nginx needed one. The scheduler doesn't score them again for a Pod that has a node.
        reread: 15
      - says: A Pod is bound once, and never moves.
        because: Filters and scores are for Pods without a node. So the cordon only affects the next Pod.
    proof:
      - { run: kubectl run second --image nginx, shows: created }
      - sleep 5s
      - {
          run: "kubectl get pods -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName",
          shows: second node-2,
        }
