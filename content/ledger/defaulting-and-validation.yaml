simulator:
  - apiserver/defaults/pod.ts
  - apiserver/validation/pods/containers.ts
  - apiserver/validation/pods/pod-update.ts
upstream:
  - { source: pkg/apis/core/v1/defaults.go }
  - { source: pkg/apis/core/validation/validation.go }
  - { source: staging/src/k8s.io/apiserver/pkg/registry/rest/create.go }
notes:
  schema: Validation is made of ordinary functions, so it can compare a request with its limit. The API server uses a schema for custom resources, and for server-side apply.
claims:
  before-admission:
    - { ledger: c02 }
    - { ledger: m05 }
  depends:
    - { cell: steps/defaulting-and-validation.ts, holds: Always }
    - { source: pkg/apis/core/v1/defaults.go, function: SetDefaults_Container }
    - { recording: api/pod-create-valid.json, at: image-00, holds: 'imagePullPolicy' }
  millicores:
    - { source: staging/src/k8s.io/apimachinery/pkg/api/resource/quantity.go, function: ParseQuantity }
  seven-defaults:
    - { cell: steps/defaulting-and-validation.ts, holds: [30, Always] }
    - { source: pkg/apis/core/v1/defaults.go, function: 'SetDefaults_PodSpec and SetDefaults_Container' }
    - { ledger: m05 }
  limit-to-request:
    - { source: pkg/apis/core/v1/defaults.go, function: SetDefaults_Pod }
    - { cell: steps/defaulting-and-validation.ts, whatIf: Set a limit of 2 CPUs, holds: 2 }
  reserved:
    - { source: pkg/scheduler/framework/plugins/noderesources/fit.go, function: computePodResourceRequest }
  all-at-once:
    - { cell: steps/defaulting-and-validation.ts, whatIf: Request 3 CPUs, holds: 'spec.containers[0].resources.requests' }
    - { source: pkg/apis/core/validation/validation.go, function: validateResourceRequirements }
    - { recording: api/pod-create-invalid.json, at: multi-basic, holds: ['422', Invalid] }
  what-may-change:
    - { source: pkg/apis/core/validation/validation.go, function: 'ValidatePodUpdate and ValidatePodResize' }
    - { recording: api/writes.json, at: resize, holds: '200' }
  subresources:
    - { source: pkg/apis/core/validation/validation.go, function: 'ValidatePodUpdate and ValidatePodResize' }
    - { recording: api/writes.json, at: resize, holds: '200' }
  who-set-it:
    - { ledger: m06 }
  schema:
    - { ledger: c03 }
waived:
  said again:
    - No, defaults only fill in blanks
    - Defaulting only looks at the Pod
  direction:
    - Step 7 skipped over
    - For a request that passes
    - Suppose that you write the test Pod's request
