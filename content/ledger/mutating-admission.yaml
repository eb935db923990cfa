simulator:
  - apiserver/mutating-admission.ts
  - apiserver/admission/plugins/service-account.ts
upstream:
  - { source: pkg/kubeapiserver/options/plugins.go }
  - { source: staging/src/k8s.io/apiserver/pkg/admission/reinvocation.go }
  - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/mutating/dispatcher.go }
  - { source: plugin/pkg/admission/serviceaccount/admission.go }
notes:
  limits-request: The plugins’ order is built in. In our recording, LimitRanger looks for the namespace’s limits before ServiceAccount gets a turn.
claims:
  limits-request:
    - { ledger: c04 }
    - { ledger: m03 }
  compiled-order:
    - { recording: story/nginx.json, at: setup.admissionOrder, holds: [NamespaceLifecycle, LimitRanger, ServiceAccount, MutatingAdmissionWebhook] }
    - { source: pkg/kubeapiserver/options/plugins.go, function: AllOrderedPlugins }
  grows:
    - { recording: story/nginx.json, at: e0001, holds: [Request Body, ClusterFirst] }
    - { claim: mutating-admission/defaults-first }
    - { claim: mutating-admission/moves-on }
    - { recording: story/nginx.json, at: e0005, holds: ['serviceAccountName: default', 'priority: 0', 'preemptionPolicy: PreemptLowerPriority', 'tolerationSeconds: 300', kube-root-ca.crt] }
    - { ledger: m04 }
  service-account:
    - { source: plugin/pkg/admission/serviceaccount/admission.go, function: Plugin.Admit }
    - { cell: gate/add-team.ts, holds: ServiceAccount }
  defaults-first:
    - { claim: defaulting-and-validation/before-admission }
  priority:
    - { claim: mutating-admission/the-other-two }
  token-path:
    - { claim: mutating-admission/token-volume }
  token-volume:
    - { source: plugin/pkg/admission/serviceaccount/admission.go, function: Plugin.mountServiceAccountToken }
    - { cell: steps/mutating-admission.ts, holds: /var/run/secrets/kubernetes.io/serviceaccount }
  the-other-two:
    - { recording: story/nginx.json, at: e0005, holds: ['serviceAccountName: default', 'priority: 0', 'preemptionPolicy: PreemptLowerPriority', 'tolerationSeconds: 300', kube-root-ca.crt] }
    - { ledger: m04 }
  webhook-contract:
    - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go, function: mutatingDispatcher.Dispatch }
  second-round:
    - { source: staging/src/k8s.io/apiserver/pkg/admission/reinvocation.go, function: reinvoker.Admit }
  reinvocation:
    - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go, function: mutatingDispatcher.Dispatch }
  hook-of-your-own:
    - { cell: gate/add-team.ts, holds: team }
  price:
    - { source: pkg/apis/admissionregistration/v1/defaults.go, function: SetDefaults_MutatingWebhook }
    - { cell: gate/broken-hook.ts, holds: failed calling webhook }
  over-http:
    - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/request/admissionreview.go, function: CreateV1AdmissionReview }
    - { cell: gate/webhook-server.ts, holds: [AdmissionReview, admission.k8s.io/v1, team] }
  insists-on-https:
    - { source: staging/src/k8s.io/apiserver/pkg/util/webhook/validation.go, function: ValidateWebhookURL }
  reads-skip:
    - { source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/get.go, function: 'GetResource and ListResource' }
  scope:
    - { source: pkg/apis/admissionregistration/v1/defaults.go, function: SetDefaults_MutatingWebhook }
    - { source: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/generic/webhook.go, function: Webhook.ShouldCallHook }
  still-has-account:
    - { claim: mutating-admission/opt-out }
  hook-order:
    - { source: staging/src/k8s.io/apiserver/pkg/admission/configuration/mutating_webhook_manager.go, function: MutatingWebhookConfigurationSorter.ByName }
    - { claim: mutating-admission/webhook-contract }
    - { claim: mutating-admission/two-hooks }
  no-name:
    - { source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, function: Store.create }
    - { source: pkg/controller/controller_utils.go, function: GetPodFromTemplate }
    - { cell: gate/two-hooks.ts, holds: owner gets no name (web-) }
  missing-path:
    - { claim: mutating-admission/webhook-contract }
    - { claim: mutating-admission/two-hooks }
  tilde-one:
    - { cell: gate/two-hooks.ts, holds: example.com/team }
  two-hooks:
    - { cell: gate/two-hooks.ts, holds: [owner gets no name, team gets no name, ops, example.com/team] }
  opt-out:
    - { ledger: c05 }
    - { cell: steps/mutating-admission.ts, whatIf: Turn automount off, holds: No mounts. }
  swapped:
    - { cell: steps/mutating-admission.ts, whatIf: Let the webhook swap the image, holds: [pod/nginx created, runs docker.io/library/redis] }
  two-containers:
    - { cell: steps/mutating-admission.ts, whatIf: Let the webhook add a container, holds: [runs docker.io/library/nginx, runs docker.io/library/redis] }
  moves-on:
    - { cell: steps/mutating-admission.ts, holds: [team, web, /var/run/secrets/kubernetes.io/serviceaccount] }
  no-notice:
    - { claim: mutating-admission/swapped }
    - { claim: mutating-admission/webhook-contract }
waived:
  direction:
    - Give your webhook two more lines
    - To try that
