claims:
  held:
    - { recording: story/nginx.json, at: setup.versions, holds: v1.36.4 }
    - { cell: prologue/first.ts, holds: [control-plane, node-1, node-2, node-3] }
  engines:
    - { claim: prologue/held }
    - { cell: cluster/report.ts, holds: [stores nginx, nginx → node-1, 'Welcome to nginx!'] }
  other-pods:
    - { cell: steps/first-request.ts, holds: web-1 }
    - { cell: steps/deleting.ts, holds: app }
    - { cell: steps/coming-back.ts, holds: web- }
    - { cell: steps/node-dies.ts, holds: web- }
  rings:
    - { recording: story/claims.json, at: about, holds: Evidence }
waived:
  said again:
    - The programs are written in
    - We added six more
  direction:
    - Each step starts with a question
    - If you skipped the five chapters
    - Try kubectl get pods
    - Now it's your first day
    - You have one job
    - It will get stuck in seven places
    - Then you go back to work
    - Next leads you through
    - Some take five minutes
