simulator:
  - wire/http-round-trip.ts
  - apiserver/request/request-info.ts
  - apiserver/decoding/decode.ts
  - api/go-json/go-decoder.ts
upstream:
  - { source: staging/src/k8s.io/client-go/rest/request.go }
  - { source: staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo.go }
  - { source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go }
notes:
  seventy-ms: The book’s times assume that kubectl’s cache is full. Then your Pod leaves 70 ms after you press Enter.
claims:
  name-taken:
    - { cell: steps/post.ts, whatIf: Run it twice, holds: [AlreadyExists, '201', '409'] }
  http-2:
    - { claim: tcp-and-tls/agree-on-http-2 }
  no-look:
    - { cell: steps/post.ts, holds: pod/nginx created }
    - { claim: post/cache }
  address:
    - { source: staging/src/k8s.io/apiserver/pkg/endpoints/request/requestinfo.go, function: RequestInfoFactory.NewRequestInfo }
  verbosity:
    - { recording: kubectl/run-help.json, at: run-v6, holds: 201 Created }
    - { recording: story/nginx.json, at: e0001, holds: Request Body }
  discovery:
    - { recording: wire/run-cold.json, holds: [/apis, /api] }
    - { source: staging/src/k8s.io/client-go/discovery/discovery_client.go, function: DiscoveryClient.ServerGroups }
  cache:
    - { recording: wire/run-warm.json, holds: ['/api/v1/namespaces/default/pods?fieldManager=kubectl-run'] }
    - { source: staging/src/k8s.io/cli-runtime/pkg/genericclioptions/config_flags.go, function: ConfigFlags.toDiscoveryClient }
  apply:
    - { cell: steps/post.ts, whatIf: Apply it twice, holds: ['404', pod/web created] }
    - { recording: kubectl/apply.json, at: apply-new, holds: [GET, POST, created] }
  apply-again:
    - { cell: steps/post.ts, whatIf: Apply it twice, holds: pod/web unchanged }
    - { recording: kubectl/apply.json, at: apply-change, holds: [GET, PATCH, configured] }
    - { recording: kubectl/apply.json, at: apply-unchanged, holds: [GET, unchanged] }
  apply-reads:
    - { recording: kubectl/apply.json, at: apply-unchanged, holds: [/api/v1/namespaces/default/pods/nginx, unchanged] }
  dropped:
    - { cell: client/lost-answer.ts, holds: [EOF, No Pod] }
  seventy-ms:
    - { cell: prologue/headline.ts, holds: nginx }
  field-validation:
    - { source: staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go, function: StreamVisitor.Visit }
    - { recording: api/decoding.json, at: [unknown-Ignore, unknown-Warn, unknown-Strict, unknown-default], holds: [Warning, unknown field] }
    - { recording: kubectl/apply.json, at: apply-unknown-field, holds: fieldValidation=Strict }
    - { cell: client/typos.ts, holds: unknown field }
  asks-again:
    - { source: staging/src/k8s.io/client-go/restmapper/discovery.go, function: DeferredDiscoveryRESTMapper.KindFor }
  cache-folder:
    - { cell: steps/post.ts, holds: [/api, /apis] }
    - { source: staging/src/k8s.io/cli-runtime/pkg/genericclioptions/config_flags.go, function: getDefaultCacheDir }
waived:
  said again:
    - kubectl connects now
    - apply doesn't fail like that
  direction:
    - You apply that file
    - Take web.yaml
