claims:
  no-one:
    - { claim: night/same-answer }
  same-answer:
    - { claim: coming-back/missed }
    - { source: pkg/kubelet/kubelet.go, function: Kubelet.SyncPod }
    - { claim: coming-back/counts }
waived:
  direction: [It's five o'clock, Here's intranet's pod.yaml, Change the file until]
