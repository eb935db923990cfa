claims:
  asks:
    - { claim: story/own-node }
  runtime:
    - { claim: story/sync }
  sandbox:
    - { claim: story/network }
    - { claim: run-pod-sandbox/own-ports }
  pull:
    - { claim: story/pull }
  created:
    - { cell: cluster/sync.ts, holds: [ContainerCreating] }
    - { claim: sync-pod/reports-first }
  refused:
    - { cell: cluster/sync.ts, holds: [refused] }
  force:
    - { claim: deleting/mark }
    - { claim: deleting/force }
  all-three:
    - { cell: cluster/sync.ts, whatIf: Drop the selector, holds: [node-1, node-2, node-3] }
  own-pods:
    - { source: plugin/pkg/auth/authorizer/node/node_authorizer.go, function: NodeAuthorizer.authorizePod }
  real:
    - { claim: sync-pod/reports-first }
    - { claim: image-pull/waits }
