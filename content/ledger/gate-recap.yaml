claims:
  who:
    - { claim: authentication/certificate-subject }
    - { claim: authorization/a-short-sentence }
  changes:
    - { claim: mutating-admission/compiled-order }
    - { claim: defaulting-and-validation/before-admission }
  checks:
    - { claim: defaulting-and-validation/all-at-once }
    - { claim: validating-admission/comes-after }
  stored:
    - { claim: etcd-and-raft/majority }
    - { claim: created/two-words }
