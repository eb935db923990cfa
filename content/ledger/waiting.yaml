claims:
  event:
    - { claim: sync-pod/stuck }
  added-volume:
    - { claim: sync-pod/stuck }
    - { claim: mutating-admission/webhook-contract }
  events:
    - { claim: sync-pod/stuck }
  failed-mount:
    - { claim: sync-pod/stuck }
  who-added:
    - { claim: mutating-admission/grows }
    - { claim: mutating-admission/webhook-contract }
waived:
  direction: [You're back from lunch, Your team's webhook gives, But kubectl get configmaps]
