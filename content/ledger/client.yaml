claims:
  posts:
    - { claim: story/https }
    - { cell: chapters/run.ts, holds: ['kubectl: creates nginx'] }
  only-stored:
    - { cell: chapters/run.ts, holds: [pod/nginx created, Pending, <none>, team=web] }
  real:
    - { claim: kubeconfig/entries }
    - { claim: story/https }
waived:
  direction:
    - So each of the five phases
    - The second tab
