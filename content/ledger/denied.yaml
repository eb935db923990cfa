claims:
  read-policy:
    - { claim: validating-admission/rule-and-binding }
  namespace:
    - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/dispatcher.go, function: dispatcher.Dispatch }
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
  direction: [It's eleven o'clock, You may create Pods now, The wiki page that, You ask the security team, Rule 2 only allows, If it names a user, Add this to]
