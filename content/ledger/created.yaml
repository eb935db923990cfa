simulator:
  - kubectl/run.ts
  - apiserver/managed-fields/updater.ts
  - kubectl/printers/printers.ts
  - apiserver/negotiation/table.ts
upstream:
  - { source: staging/src/k8s.io/cli-runtime/pkg/printers/name.go }
  - { source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/create.go }
  - { source: staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/structuredmerge.go }
notes:
  bound-first: The picture shows one thing at a time, but the scheduler picks node-1 before kubectl has even exited.
claims:
  phase-pending:
    - { source: pkg/registry/core/pod/strategy.go, function: podStrategy.PrepareForCreate }
  status-column:
    - { source: pkg/printers/internalversion/printers.go, function: printPod }
    - { source: pkg/kubelet/kubelet_pods.go, function: getPhase }
  port-forward:
    - { source: staging/src/k8s.io/client-go/tools/portforward/portforward.go, function: PortForwarder.ForwardPorts }
  two-words:
    - { recording: story/nginx.json, at: [e0001, e0034], holds: ['ms: 113.6', pod/nginx created] }
    - { ledger: c09 }
    - { recording: story/nginx.json, at: e0002, holds: ['status: 201', 'resourceVersion: 426', 'generation: 1', 'phase: Pending', 'qosClass: BestEffort'] }
  typing-error:
    - { cell: steps/created.ts, whatIf: Mistype the image, holds: [pod/nginx created, ErrImagePull] }
    - { cell: evidence/promise.ts, holds: [exit code 0, 0/1] }
  wide:
    - { source: pkg/printers/internalversion/printers.go, function: AddHandlers }
    - { cell: gate/table.ts, holds: Nominated Node }
  no-orders:
    - { ledger: c22 }
    - { ledger: c14 }
    - { source: pkg/scheduler/scheduler.go, function: newPodInformer }
  in-turn:
    - { ledger: c45 }
    - { recording: story/nginx.json, at: [e0001, e0033], holds: ['ms: 113.6', node-1] }
  running-crashes:
    - { claim: status-patch/running }
  wait-ready:
    - { claim: status-patch/ready-condition }
  wait-fails:
    - { cell: steps/created.ts, holds: condition met }
    - { cell: steps/created.ts, whatIf: Mistype the image, holds: timed out waiting }
  bound-first:
    - { recording: story/nginx.json, at: [e0001, e0033], holds: ['ms: 113.6', node-1] }
waived:
  said again:
    - That's enough for the API server
