claims:
  held:
    - { recording: story/nginx.json, at: setup.versions, holds: v1.36.4 }
    - { cell: prologue/first.ts, holds: [control-plane, node-1, node-2, node-3] }
  engines:
    - { claim: prologue/held }
    - { cell: chapters/report.ts, holds: ['kubectl: creates nginx', 'scheduler: nginx → node-1', 'kubelet: nginx is Running'] }
  rings:
    - { recording: story/claims.json, at: about, holds: Evidence }
waived:
  said again:
    - You type kubectl run nginx --image nginx
    - You'll go through that second
    - About a second later
    - The programs are written in
    - We added six more
  direction:
    - You'll find a piece of the compact one
    - Each step starts with a question
    - Then it asks what
    - One day, a Pod of yours
