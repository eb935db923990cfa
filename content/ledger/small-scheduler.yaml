claims:
  nodes:
    - { cell: small/scheduler.ts, holds: [node/node-1 created, node/node-2 created] }
  schedules:
    - { claim: story/filter-and-score }
  bound:
    - { cell: small/scheduler.ts, holds: [Pending, node-1] }
  real-kubelet:
    - { claim: story/pull }
    - { claim: story/reports }
  versions:
    - { cell: small/kubelet.ts, holds: ['kubectl: creates nginx', 'scheduler: nginx → node-1', 'kubelets: nginx is Running'] }
  lost-race:
    - { claim: small/conflict }
    - { source: pkg/registry/core/pod/storage/storage.go, function: BindingREST.assignPod }
waived:
  said again:
    - In chapter 3
  direction:
    - Then it calls schedule
    - The function that it starts with
    - In its commands
    - It's only an experiment
    - Add - kubectl delete pod nginx
