claims:
  watches:
    - { claim: story/watches }
  three-moves:
    - { claim: story/filter-and-score }
    - { claim: story/binding }
  misses-ssd:
    - { cell: cluster/scheduler.ts, holds: [nginx → node-1, redis → node-1] }
  bound:
    - { cell: cluster/scheduler.ts, holds: [Pending, node-1, no address] }
  real:
    - { claim: filter/requests }
    - { claim: score/who-scores }
