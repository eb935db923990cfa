simulator:
  - apiserver/validating-admission.ts
  - apiserver/admission/policies/validating-policies.ts
  - apiserver/admission/webhook-dispatch.ts
  - apiserver/admission/on-demand/resource-quota.ts
upstream:
  - { source: pkg/kubeapiserver/options/plugins.go }
  - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/dispatcher.go }
  - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/validating/dispatcher.go }
notes:
  quota-last: In our recording, PodSecurity is the third check. ResourceQuota is the last one, so it doesn’t count a Pod that another check rejects.
claims:
  root-rejects:
    - { cell: steps/validating-admission.ts, whatIf: Add a rule against root, holds: 'denied request: No root.' }
    - { claim: validating-admission/security-context }
  namespace-labels:
    - { claim: denied/namespace }
  user-passes:
    - { cell: steps/validating-admission.ts, whatIf: Run nginx as user 999, holds: pod/nginx created }
  quota-last:
    - { ledger: c07 }
  nginx-passes:
    - { cell: steps/validating-admission.ts, holds: [no-privileged created, pod/nginx created] }
  comes-after:
    - { source: staging/src/k8s.io/apiserver/pkg/registry/rest/create.go, function: BeforeCreate }
    - { source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, function: Store.Create }
  allows-anything:
    - { claim: validating-admission/levels }
  simple-rule:
    - { claim: validating-admission/nginx-passes }
    - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/validator.go, function: validator.Validate }
  levels:
    - { recording: api/pod-security.json, holds: [enforce, restricted, baseline] }
    - { cell: steps/validating-admission.ts, holds: pod/nginx created }
  rule-and-binding:
    - { recording: api/policies.json, holds: [Deny, Warn] }
  init-containers:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.computeInitContainerActions }
  slips-past:
    - { cell: steps/validating-admission.ts, whatIf: Send the risky Pod, holds: pod/risky created }
  chosen-level:
    - { source: staging/src/k8s.io/pod-security-admission/policy/check_hostPathVolumes.go, function: CheckHostPathVolumes }
    - { claim: validating-admission/baseline-rejects }
    - { claim: validating-admission/levels }
  cel:
    - { claim: validating-admission/simple-rule }
  baseline-rejects:
    - { cell: steps/validating-admission.ts, whatIf: Switch to baseline, holds: [pod/nginx created, violates PodSecurity, sysctl] }
  restricted-rejects:
    - { cell: steps/validating-admission.ts, whatIf: Switch to restricted, holds: [allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile] }
    - { claim: validating-admission/podsecurity }
  podsecurity:
    - { recording: api/pod-security.json, holds: [enforce, warn, restricted, baseline] }
    - { source: staging/src/k8s.io/pod-security-admission/admission/admission.go, function: Admission.ValidatePodController }
  failed-create:
    - { source: staging/src/k8s.io/pod-security-admission/admission/admission.go, function: Admission.ValidatePodController }
    - { source: pkg/controller/controller_utils.go, function: RealPodControl.createPods }
  three-objects:
    - { cell: gate/only-from-here.ts, holds: registry }
    - { recording: api/policies.json, holds: [Deny, Warn, Audit] }
  old-object:
    - { cell: gate/keep-this-one.ts, holds: denied the request }
    - { source: staging/src/k8s.io/apiserver/pkg/registry/rest/delete.go, function: AdmissionToValidateObjectDeleteFunc }
  policy-scope:
    - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/matching/matching.go, function: Matcher.Matches }
  not-evictions:
    - { source: pkg/registry/core/pod/storage/eviction.go, function: EvictionREST.Create }
  only-says-no:
    - { source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, function: Store.create }
  security-context:
    - { source: pkg/kubelet/kuberuntime/security_context.go, function: kubeGenericRuntimeManager.determineEffectiveSecurityContext }
    - { recording: story/scenarios/run-as-nonroot.json, holds: container has runAsNonRoot and image will run as root }
  read-policy:
    - { recording: api/policies.json, holds: [validatingadmissionpolicies, expression] }
waived:
  said again:
    - In chapter 2
    - This command checks all namespaces against
    - Before you label namespaces that are
