claims:
  held:
    - { recording: story/nginx.json, at: setup.versions, holds: v1.36.4 }
    - { cell: prologue/first.ts, holds: [control-plane, node-1, node-2, node-3] }
  engines:
    - { claim: prologue/held }
    - { cell: cluster/report.ts, holds: [stores nginx, nginx → node-1, 'Welcome to nginx!'] }
  rings:
    - { recording: story/claims.json, at: about, holds: Evidence }
waived:
  said again:
    - The programs are written in
    - We added six more
  direction:
    - Each step starts with a question
    - If you skipped the five chapters
    - One day, a Pod of yours
