simulator:
  - apiserver/authorization.ts
  - apiserver/authorizers/registry.ts
  - plugin-api/authorization/rbac-rules.ts
  - apiserver/auth/escalation.ts
  - apiserver/authorizers/node.ts
  - apiserver/authorizers/rbac.ts
upstream:
  - { source: staging/src/k8s.io/apiserver/pkg/authorization/union/union.go }
  - { source: pkg/kubeapiserver/authorizer/reload.go }
  - { source: plugin/pkg/auth/authorizer/rbac/rbac.go }
  - { source: pkg/registry/rbac/validation/rule.go }
notes:
  in-the-audit-log: The API server’s decisions about your request and the scheduler’s match the audit log of the cluster we recorded.
  always-allow: Our recorded API server has kubeadm’s --authorization-mode=Node,RBAC. Without any authorizers, it would allow everything.
claims:
  always-allow:
    - { ledger: c10 }
  jane-lists:
    - { cell: steps/authorization.ts, holds: Running }
    - { recording: api/auth.json, at: forbidden-list, holds: cannot list resource }
  no-opinion:
    - { cell: steps/authorization.ts, whatIf: Ask for the Secret as Jane, holds: [Forbidden, 'User "jane" cannot get resource "secrets"'] }
  own-authorizer:
    - { source: staging/src/k8s.io/apiserver/plugin/pkg/authorizer/webhook/webhook.go, function: WebhookAuthorizer.Authorize }
  a-short-sentence:
    - { recording: api/auth.json, at: [forbidden-list, forbidden-get, forbidden-watch], holds: [cannot list resource, cannot get resource, cannot watch resource] }
    - { source: staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo.go, function: RequestInfoFactory.NewRequestInfo }
  only-kubelets:
    - { claim: authorization/node-authorizer }
  node-authorizer:
    - { recording: api/auth.json, at: node-secret, holds: ['403'] }
    - { source: plugin/pkg/auth/authorizer/node/node_authorizer.go, function: NodeAuthorizer.Authorize }
  who-read-it:
    - { cell: evidence/who-may-read.ts, holds: [pod/nginx created, cannot get resource] }
  masters:
    - { source: pkg/kubeapiserver/authorizer/config.go, function: Config.New }
    - { recording: story/nginx.json, at: e0002, holds: 'system:masters' }
  only-what-they-hold:
    - { recording: api/auth.json, at: escalate-nodes, holds: is attempting to grant RBAC permissions not currently held }
    - { source: pkg/registry/rbac/validation/rule.go, function: ConfirmNoEscalation }
  in-the-audit-log:
    - { source: staging/src/k8s.io/apiserver/pkg/endpoints/filters/authorization.go, function: withAuthorization }
  roles:
    - { ledger: c11 }
    - { source: plugin/pkg/auth/authorizer/rbac/rbac.go, function: RBACAuthorizer.Authorize }
  one-namespace:
    - { cell: steps/authorization.ts, whatIf: Look in shop as Jane, holds: cannot list resource }
    - { source: pkg/registry/rbac/validation/rule.go, function: DefaultRuleResolver.VisitRulesFor }
    - { source: pkg/printers/internalversion/printers.go, function: printRoleBinding }
  can-i:
    - { recording: kubectl/auth.json, holds: [can-i, team-a] }
  names-a-namespace:
    - { source: staging/src/k8s.io/client-go/tools/clientcmd/client_config.go, function: DirectClientConfig.Namespace }
    - { source: staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go, function: SetNamespace }
waived:
  said again:
    - Her kubectl get pods names no Pod
    - The first door stays shut
  direction:
    - This program creates Jane's role
    - Then it runs kubectl get pods
    - The function in authorization.ts
    - The verb escalate
