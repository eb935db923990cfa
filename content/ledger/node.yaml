claims:
  asks:
    - { claim: story/own-node }
    - { claim: story/sync }
    - { claim: story/network }
    - { claim: story/pull }
  created:
    - { cell: cluster/sync.ts, holds: [ContainerCreating] }
  refused:
    - { cell: cluster/sync.ts, holds: [refused] }
  real:
    - { claim: sync-pod/reports-first }
    - { claim: image-pull/waits }
    - { claim: deleting/removal }
