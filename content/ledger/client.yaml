claims:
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
  real:
    - { claim: kubeconfig/entries }
    - { claim: story/https }
waived:
  direction:
    - Here are three idle machines
    - In five chapters
