claims:
  posts:
    - { claim: story/https }
    - { cell: cluster/run.ts, holds: [stores nginx, pod/nginx created] }
  only-stored:
    - { cell: cluster/run.ts, holds: [Pending, <none>, no address] }
  real:
    - { claim: kubeconfig/entries }
    - { claim: story/https }
waived:
  direction:
    - Here are three idle machines
    - In five chapters
