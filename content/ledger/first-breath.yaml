claims:
  reports:
    - { claim: story/reports }
    - { claim: pleg/new-container }
  whole-run:
    - { cell: cluster/report.ts, holds: ['Welcome to nginx!'] }
  whole-story:
    - { claim: story/no-orders }
    - { claim: first-breath/whole-run }
  real:
    - { claim: pleg/liveness }
    - { claim: pleg/back-off }
  only-stored:
    - { claim: story/only-stored }
waived:
  direction:
    - Try it with our shortcut
