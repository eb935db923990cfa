simulator:
  - scheduler/bind.ts
  - scheduler/plugins/default-binder.ts
upstream:
  - { source: pkg/scheduler/schedule_one.go }
  - { source: pkg/scheduler/framework/plugins/defaultbinder/default_binder.go }
  - { source: pkg/registry/core/pod/storage/storage.go }
notes:
  events-of-this-step: Besides nodeName, a binding sets the PodScheduled condition, and copies the node’s zone and region labels to the Pod.
  event-follows: After the binding, the scheduler writes the Scheduled event that you see in kubectl get events.
claims:
  event-follows:
    - { ledger: m10 }
  events-of-this-step:
    - { ledger: c23 }
    - { cell: evidence/binding.ts, holds: [node-1, PodScheduled] }
  in-its-own-memory:
    - { source: pkg/scheduler/schedule_one.go, function: Scheduler.assume }
    - { recording: scheduler/cycle-order.json, at: [cycle.10, cycle.11, cycle.12], holds: [PreBind, Bind, PostBind] }
    - { source: pkg/scheduler/schedule_one.go, function: Scheduler.bindingCycle }
  a-write-like-any-other:
    - { recording: story/nginx.json, at: [e0034, e0036], holds: [pods/binding, 'system:kube-scheduler', PodScheduled, nodeName] }
    - { source: pkg/registry/core/pod/storage/storage.go, function: BindingREST.setPodNodeAndMetadata }
  reserve-and-back:
    - { recording: scheduler/cycle-order.json, at: [cycle.8, cycle.9], holds: [Reserve, Unreserve runs in reverse order, Permit] }
    - { source: pkg/scheduler/framework/runtime/framework.go, function: 'frameworkImpl.RunReservePluginsUnreserve and RunPermitPlugins' }
  first-binder:
    - { recording: scheduler/cycle-order.json, at: cycle.11, holds: first plugin that does not skip }
  by-hand:
    - { source: pkg/scheduler/eventhandlers.go, function: responsibleForPod }
  no-filter-asked:
    - { source: pkg/kubelet/lifecycle/predicate.go, function: predicateAdmitHandler.Admit }
  no-such-node:
    - { source: pkg/registry/core/pod/storage/storage.go, function: BindingREST.Create }
    - { source: pkg/controller/podgc/gc_controller.go, function: PodGCController.gcOrphaned }
  never-calls:
    - { ledger: c22 }
  out-of-cpu:
    - { source: pkg/kubelet/lifecycle/predicate.go, function: predicateAdmitHandler.Admit }
  for-good:
    - { source: pkg/registry/core/pod/storage/storage.go, function: BindingREST.setPodNodeAndMetadata }
    - { source: pkg/apis/core/validation/validation.go, function: ValidatePodUpdate }
  through-the-watch:
    - { claim: sync-pod/own-pods }
  no-overbooking:
    - { cell: steps/bind.ts, whatIf: Create both at once, holds: ['nginx   node-1', 'redis   <none>'] }
    - { claim: bind/in-its-own-memory }
waived:
  direction:
    - At this moment, kubectl get pods
    - Go back a moment
