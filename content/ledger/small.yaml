claims:
  idea:
    - { claim: story/no-orders }
    - { claim: status-patch/whole-story }
  watch:
    - { claim: small/late-watch }
  late-watch:
    - { cell: small/store.ts, holds: [revision 3, pods/nginx is Running, pods/redis is deleted] }
  paths:
    - { claim: story/who }
    - { cell: small/registry.ts, holds: [pod/nginx created, pod/nginx replaced] }
  conflict:
    - { cell: small/registry.ts, holds: [Conflict, ana=yes] }
  admission:
    - { claim: story/adds }
    - { cell: small/admission.ts, holds: [team=web, Forbidden] }
  lists:
    - { claim: story/watches }
    - { claim: story/only-stored }
  discovery:
    - { cell: small/admission.ts, holds: [NAME, STATUS, NODE] }
  pending:
    - { cell: small/admission.ts, holds: [pod/nginx created, Pending, <none>] }
  schedules:
    - { claim: story/filter-and-score }
    - { claim: story/binding }
  nodes:
    - { cell: small/scheduler.ts, holds: [node/node-1 created, node/node-2 created] }
  bound:
    - { cell: small/scheduler.ts, holds: [Pending, node-1] }
  real-kubelet:
    - { claim: story/pull }
    - { claim: story/reports }
  versions:
    - { cell: small/kubelet.ts, holds: [Running, kubectl wrote, scheduler wrote, kubelet node-1 wrote] }
waived:
  said again:
    - The last file starts the parts
    - It lets anyone in
    - Each node has room
  direction:
    - Start at the switch
    - It hands writes to
    - The second tab
    - Among the commands
    - This time, the commands
    - Unzip it
    - Try kubectl get pods
