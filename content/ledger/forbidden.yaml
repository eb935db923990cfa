claims:
  groups:
    - { claim: authentication/whoami }
  one-namespace:
    - { claim: authorization/roles }
    - { source: pkg/registry/rbac/validation/rule.go, function: DefaultRuleResolver.VisitRulesFor }
  default-namespace:
    - { claim: kubeconfig/default-namespace }
    - { source: pkg/registry/rbac/validation/rule.go, function: DefaultRuleResolver.VisitRulesFor }
  unauthorized:
    - { claim: authentication/self-signed }
  whoami:
    - { claim: authentication/whoami }
  can-i:
    - { claim: authorization/no-opinion }
waived:
  direction: [It's ten o'clock, Before you can ask, Your role is in, 'Add namespace', Or add it]
