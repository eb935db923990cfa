claims:
  asks:
    - { claim: story/own-node }
    - { claim: story/sync }
    - { claim: story/network }
    - { claim: story/pull }
  ask-runtime:
    - { cell: chapters/sync.ts, holds: [ask runtime, container created] }
  created:
    - { cell: chapters/sync.ts, holds: [ContainerCreating, container created] }
  real:
    - { claim: sync-pod/reports-first }
    - { claim: image-pull/waits }
waived:
  direction:
    - A browser can't run containers
    - To check, open commands.yaml
  said again:
    - The scheduler never called
