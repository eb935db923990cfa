claims:
  reports:
    - { claim: story/reports }
    - { claim: pleg/new-container }
  whole-run:
    - { cell: chapters/report.ts, holds: ['kubectl: creates nginx', 'kubelet: nginx is Running', 'runtime: nginx exits'] }
  whole-story:
    - { claim: story/no-orders }
    - { claim: first-breath/whole-run }
  real:
    - { claim: pleg/liveness }
    - { claim: pleg/back-off }
waived:
  direction:
    - A browser can't run containers
