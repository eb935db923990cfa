claims:
  only-one-to-etcd:
    - { recording: story/nginx.json, at: setup.flags, holds: '--etcd-servers=http://127.0.0.1:2379' }
  hooks:
    - { claim: small/admission }
  stored:
    - { cell: chapters/admission.ts, holds: [team=web, team=data, Forbidden, Pending, <none>] }
  real:
    - { claim: story/who }
    - { claim: story/adds }
