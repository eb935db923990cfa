claims:
  only-one-to-etcd:
    - { recording: story/nginx.json, at: setup.flags, holds: '--etcd-servers=http://127.0.0.1:2379' }
  hooks:
    - { claim: small/admission }
  stored:
    - { cell: cluster/admission.ts, holds: [adds team=web, stores redis, Forbidden, stores helper] }
  real:
    - { claim: story/who }
    - { claim: story/adds }
waived:
  direction:
    - Suppose that two teams
    - Worse, a stranger
