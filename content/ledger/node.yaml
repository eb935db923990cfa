claims:
  recap:
    - { claim: node/asks }
    - { claim: node/sandbox }
    - { claim: node/pull }
    - { claim: node/created }
    - { claim: node/left-behind }
  asks:
    - { claim: story/own-node }
  shared:
    - { claim: run-pod-sandbox/port-taken }
  container:
    - { claim: runc/namespaces }
    - { claim: runc/pivot }
  runtime:
    - { claim: story/sync }
  sandbox:
    - { claim: story/network }
    - { claim: run-pod-sandbox/own-ports }
  cri-and-cni:
    - { claim: sync-pod/cri }
    - { claim: cni-add/contract }
  own-files:
    - { claim: runc/pivot }
    - { claim: image-pull/contents }
  pull:
    - { claim: story/pull }
  image-stays:
    - { cell: cluster/sync.ts, holds: ["sandbox for blog\n  - runtime: container for blog"] }
    - { claim: image-pull/head }
  created:
    - { cell: cluster/sync.ts, holds: [ContainerCreating] }
    - { claim: sync-pod/reports-first }
  left-behind:
    - { cell: cluster/sync.ts, holds: [container for blog, deletes blog, node-1 sees blog deleted] }
  refused:
    - { cell: cluster/sync.ts, holds: [refused] }
  six-changes:
    - { cell: cluster/sync.ts, slider: 0, holds: [stores docs, stores shop, deletes redis, stores wiki, deletes docs, stores mail] }
  new-watch:
    - { cell: cluster/sync.ts, slider: 4, holds: [wiki and mail arrive anyway, no kubelet saw their deletion] }
    - { claim: story/watches }
  force:
    - { claim: deleting/mark }
    - { claim: deleting/force }
  all-three:
    - { cell: cluster/sync.ts, whatIf: Drop the selector, holds: [node-1, node-2, node-3] }
  own-pods:
    - { source: plugin/pkg/auth/authorizer/node/node_authorizer.go, function: NodeAuthorizer.authorizePod }
  real:
    - { claim: sync-pod/reports-first }
    - { claim: cni-add/address-last }
    - { claim: sync-pod/fills-volume }
