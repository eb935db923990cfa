claims:
  recap:
    - { claim: gate/hooks }
    - { claim: gate/default-team }
    - { claim: gate/turned-away }
    - { claim: gate/edits }
  only-one-to-etcd:
    - { recording: story/nginx.json, at: setup.flags, holds: '--etcd-servers=http://127.0.0.1:2379' }
  hooks:
    - { claim: small/admission }
  stored:
    - { cell: cluster/admission.ts, holds: [adds team=web, stores helper] }
  default-team:
    - { cell: cluster/admission.ts, holds: [adds team=web, stores redis] }
  yes-or-no:
    - { claim: gate/hooks }
  turned-away:
    - { cell: cluster/admission.ts, holds: [rejects miner, Forbidden] }
    - { claim: gate/hooks }
  etcd:
    - { claim: story/majority }
    - { claim: etcd-and-raft/raft }
  edits:
    - { cell: cluster/admission.ts, whatIf: Relabel nginx, holds: rejects nginx }
  operations:
    - { claim: mutating-admission/webhook-contract }
    - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/predicates/rules/rules.go, function: Matcher.operation }
  real:
    - { claim: story/who }
    - { claim: story/adds }
waived:
  direction:
    - Suppose that two teams
    - Worse, a stranger
