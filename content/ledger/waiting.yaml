claims:
  event:
    - { recording: story/scenarios/configmap-missing.json, at: [e0046, e0094, e0105], holds: [FailedMount, RunPodSandbox] }
  added-volume:
    - { source: pkg/kubelet/kubelet.go, function: Kubelet.SyncPod }
    - { claim: sync-pod/stuck }
    - { claim: mutating-admission/webhook-contract }
  events:
    - { claim: sync-pod/stuck }
  failed-mount:
    - { source: pkg/volume/configmap/configmap.go, function: configMapVolumeMounter.SetUpAt }
    - { claim: sync-pod/stuck }
  who-added:
    - { claim: mutating-admission/grows }
    - { claim: mutating-admission/webhook-contract }
waived:
  direction: [You're back from lunch, Your team's webhook gives, But kubectl get configmaps]
