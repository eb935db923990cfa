claims:
  recap:
    - { claim: handoff/watches }
    - { claim: handoff/three-moves }
    - { claim: handoff/binds }
  watches:
    - { claim: story/watches }
  three-moves:
    - { claim: story/filter-and-score }
  misses-ssd:
    - { cell: cluster/scheduler.ts, holds: [nginx → node-1, redis → node-1] }
  bound:
    - { cell: cluster/scheduler.ts, holds: [Pending, node-1, no address] }
  field:
    - { claim: story/binding }
  room:
    - { cell: cluster/scheduler.ts, holds: [50, nginx → node-1] }
  binds:
    - { claim: story/binding }
  rush:
    - { cell: cluster/scheduler.ts, slider: 9, holds: [web-1 → node-1, web-6 → node-2, web-9 → node-2, redis → node-3] }
    - { claim: story/binding }
  ten-places:
    - { cell: cluster/scheduler.ts, slider: 9, holds: [web-9 → node-2, redis → node-3] }
    - { cell: cluster/scheduler.ts, slider: 10, holds: [every place is taken] }
  catches-up:
    - { cell: cluster/scheduler.ts, whatIf: Stop the scheduler, holds: [blog → node-1, shop → node-3] }
  real:
    - { claim: filter/requests }
    - { claim: score/who-scores }
    - { claim: score/totals }
waived:
  direction:
    - To try it yourself
