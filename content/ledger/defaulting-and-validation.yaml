claims:
  before-admission:
    - { ledger: c02 }
  depends:
    - { cell: steps/defaulting-and-validation.ts, holds: Always }
    - { source: pkg/apis/core/v1/defaults.go, function: SetDefaults_Container }
  millicores:
    - { source: staging/src/k8s.io/apimachinery/pkg/api/resource/quantity.go, function: ParseQuantity }
  pull-policy:
    - { source: pkg/apis/core/v1/defaults.go, function: SetDefaults_Container }
    - { recording: api/pod-create-valid.json, at: image-00, holds: 'imagePullPolicy' }
  seven-defaults:
    - { cell: gate/defaulted-again.ts, holds: terminationMessagePath }
    - { source: pkg/apis/core/v1/defaults.go, function: 'SetDefaults_PodSpec and SetDefaults_Container' }
    - { ledger: m05 }
  limit-to-request:
    - { source: pkg/apis/core/v1/defaults.go, function: SetDefaults_Pod }
    - { cell: gate/only-a-limit.ts, holds: 'Request: 2' }
  class:
    - { source: pkg/apis/core/v1/helper/qos/qos.go, function: ComputePodQOS }
    - { source: pkg/kubelet/qos/policy.go, function: GetContainerOOMScoreAdjust }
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
  seven-mistakes:
    - { cell: gate/seven-at-once.ts, holds: containerPort }
  alone:
    - { recording: api/decoding.json, at: unknown-strict-and-invalid, holds: ['400', BadRequest] }
  twice-there:
    - { cell: gate/defaulted-again.ts, holds: terminationMessagePath }
  who-set-it:
    - { ledger: m06 }
  schema:
    - { ledger: c03 }
  always-pull:
    - { source: plugin/pkg/admission/alwayspullimages/admission.go, function: AlwaysPullImages.Admit }
waived:
  said again:
    - Defaulting only looks at the Pod
    - The API server only fills in fields
    - If you switch a running Pod
  direction:
    - The defaults are in the first group
    - With --dry-run=server
