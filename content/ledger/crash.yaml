claims:
  logs:
    - { claim: pleg/previous }
  non-root:
    - { source: pkg/kubelet/kuberuntime/security_context_others.go, function: verifyRunAsNonRoot }
  two-folders:
    - { claim: runc/less }
  own-repair:
    - { claim: runc/less }
waived:
  direction: [It's half past four, The node has the image, Add this after, That's the end of Part 2]
