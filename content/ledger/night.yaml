claims:
  no-one:
    - { claim: night/same-answer }
  same-answer:
    - { claim: coming-back/missed }
    - { source: pkg/kubelet/kubelet.go, function: Kubelet.SyncPod }
    - { claim: coming-back/counts }
