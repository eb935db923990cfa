claims:
  kubelet:
    - { claim: sync-pod/fills-volume }
    - { claim: sync-pod/cri }
  sandbox:
    - { claim: run-pod-sandbox/one-call }
    - { claim: cni-add/ptp }
    - { claim: cni-add/range }
  container:
    - { claim: image-pull/size }
    - { claim: create-container/starts-nothing }
  in-order:
    - { claim: sync-pod/stuck }
    - { claim: image-pull/network-first }
