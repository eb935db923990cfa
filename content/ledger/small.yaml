claims:
  finished:
    - { cell: small/controller.ts, holds: ['kubectl: deletes web-1', 'controller: creates web-3', 'kubelets: web-3 is Running'] }
  watch:
    - { claim: small/late-watch }
  late-watch:
    - { cell: small/store.ts, holds: ['3 you: creates redis', pods/nginx is Running, pods/redis is deleted] }
  paths:
    - { claim: story/who }
    - { cell: small/registry.ts, holds: [pod/nginx created, pod/nginx replaced] }
  conflict:
    - { cell: small/registry.ts, holds: [Conflict, ana=yes] }
  admission:
    - { claim: story/adds }
    - { cell: small/admission.ts, holds: [team=web, Forbidden] }
  lists:
    - { claim: story/watches }
    - { claim: story/only-stored }
  pending:
    - { cell: small/admission.ts, holds: [pod/nginx created, Pending, <none>] }
waived:
  comparison:
    - If you've used ETag
  direction:
    - The cluster is about 1,800 short lines
    - You write three functions
    - Then they run together
    - Each page takes
    - In the five chapters
    - Ours go into a Map
    - The second tab
    - PUT has a catch
    - Your edit only counts
    - Here, Ana and Ben get
    - Ana sends hers back
    - The Registry calls update
    - This card runs our
