claims:
  recap:
    - { claim: client/posts }
    - { claim: client/only-stored }
    - { claim: client/twice }
    - { claim: first-breath/status }
  posts:
    - { claim: story/https }
    - { cell: cluster/run.ts, holds: [stores nginx, pod/nginx created] }
  only-stored:
    - { cell: cluster/run.ts, holds: [Pending, <none>, no address] }
  pending:
    - { cell: cluster/run.ts, holds: [stores nginx, Pending] }
  twice:
    - { cell: cluster/run.ts, whatIf: Run the command twice, holds: AlreadyExists }
    - { claim: post/name-taken }
  almost-any:
    - { cell: cluster/run.ts, holds: [stores nginx] }
    - { cell: cluster/admission.ts, holds: [stores helper] }
  real:
    - { claim: kubeconfig/entries }
    - { claim: story/https }
    - { claim: tcp-and-tls/decrypt }
waived:
  direction:
    - It will take four more chapters
    - Here are three idle machines
    - In five chapters
