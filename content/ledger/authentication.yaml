simulator:
  - apiserver/authentication.ts
  - apiserver/authenticators/x509.ts
  - apiserver/authenticators/service-account-token.ts
  - apiserver/filters/impersonation.ts
  - apiserver/audit/audit-log.ts
upstream:
  - { source: staging/src/k8s.io/apiserver/pkg/server/config.go }
  - { source: staging/src/k8s.io/apiserver/pkg/authentication/request/x509/x509.go }
  - { source: pkg/serviceaccount/claims.go }
notes:
  hmac: The book’s API server signs tokens with HMAC. A real one uses a key pair, usually RSA.
claims:
  no-users:
    - { source: staging/src/k8s.io/apiserver/pkg/authentication/user/user.go, function: Info }
    - { source: pkg/controlplane/instance.go, function: DefaultAPIResourceConfigSource }
  whoami:
    - { recording: api/auth.json, at: self-review-admin, holds: [kubernetes-admin, 'system:masters', 'system:authenticated'] }
  name-in-kubeconfig:
    - { source: staging/src/k8s.io/client-go/tools/clientcmd/client_config.go, function: DirectClientConfig.getUserIdentificationPartialConfig }
  certificate-subject:
    - { recording: story/nginx.json, at: e0002, holds: [kubernetes-admin, 'system:masters', 'system:authenticated'] }
    - { source: staging/src/k8s.io/apiserver/pkg/authentication/request/x509/x509.go, function: Authenticator.AuthenticateRequest }
  self-signed:
    - { cell: steps/authentication.ts, whatIf: Sign it yourself, holds: Unauthorized }
    - { ledger: c08 }
    - { recording: story/experiments.json, at: tls, holds: [a self-signed client certificate with the subject of the admin, '401'] }
  private-key:
    - { recording: story/experiments.json, at: tls.foreignCertificate, holds: 'CERT verify (15)' }
  no-revocation:
    - { source: staging/src/k8s.io/apiserver/pkg/authentication/request/x509/x509.go, function: Authenticator.AuthenticateRequest }
    - { source: staging/src/k8s.io/apiserver/pkg/authorization/authorizerfactory/builtin.go, function: privilegedGroupAuthorizer.Authorize }
  kubeadm-group:
    - { source: cmd/kubeadm/app/phases/kubeconfig/kubeconfig.go, function: getKubeConfigSpecsBase }
  anonymous:
    - { source: staging/src/k8s.io/apiserver/pkg/authentication/request/anonymous/anonymous.go, function: Authenticator.AuthenticateRequest }
    - { recording: api/auth.json, at: [anonymous-pods, bearer-garbage], holds: ['system:anonymous', '403', '401'] }
  audit:
    - { source: staging/src/k8s.io/apiserver/pkg/audit/policy/checker.go, function: policyRuleEvaluator.EvaluatePolicyRule }
    - { source: staging/src/k8s.io/apiserver/pkg/server/config.go, function: DefaultBuildHandlerChain }
  audit-id:
    - { ledger: m02 }
  no-list:
    - { source: staging/src/k8s.io/apiserver/pkg/authentication/request/x509/x509.go, function: Authenticator.AuthenticateRequest }
  tokens:
    - { source: staging/src/k8s.io/apiserver/plugin/pkg/authenticator/token/oidc/oidc.go, function: jwtAuthenticator.AuthenticateToken }
    - { source: staging/src/k8s.io/apiserver/plugin/pkg/authenticator/token/webhook/webhook.go, function: WebhookTokenAuthenticator.AuthenticateToken }
  token-in-kubeconfig:
    - { source: staging/src/k8s.io/client-go/tools/clientcmd/client_config.go, function: DirectClientConfig.getUserIdentificationPartialConfig }
    - { recording: api/auth.json, at: bearer-bad-and-cert, holds: '200' }
    - { cell: evidence/callers.ts, holds: 'system:serviceaccount:default:default' }
waived:
  direction:
    - users.yaml is part
