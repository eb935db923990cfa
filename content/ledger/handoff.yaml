claims:
  watches:
    - { cell: chapters/scheduler.ts, holds: ['scheduler: nginx → node-1'] }
  three-moves:
    - { claim: story/filter-and-score }
    - { claim: story/binding }
    - { cell: chapters/scheduler.ts, holds: ['scheduler: nginx → node-1', 'scheduler: redis → node-2'] }
  bound:
    - { cell: chapters/scheduler.ts, holds: [Pending, node-1] }
  real:
    - { claim: filter/requests }
    - { claim: score/who-scores }
