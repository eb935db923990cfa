claims:
  read-policy:
    - { claim: validating-admission/rule-and-binding }
  user-101:
    - { claim: runc/less }
    - { source: pkg/kubelet/kuberuntime/security_context_others.go, function: verifyRunAsNonRoot }
  must-say:
    - { claim: validating-admission/restricted-rejects }
  webhook:
    - { claim: mutating-admission/price }
  field:
    - { claim: defaulting-and-validation/all-at-once }
  policy:
    - { claim: validating-admission/rule-and-binding }
  level:
    - { claim: validating-admission/chosen-level }
    - { claim: validating-admission/restricted-rejects }
waived:
  direction: [It's eleven o'clock, Add this to]
