simulator:
  - controllers/node-lifecycle/taint-eviction-controller.ts
  - controllers/node-lifecycle/node-lifecycle-controller.ts
upstream:
  - { source: pkg/controller/nodelifecycle/node_lifecycle_controller.go }
  - { source: pkg/controller/tainteviction/taint_eviction.go }
notes:
  recorded: We stopped a real kubelet. About 50 seconds later, its node was NotReady and tainted, and kubectl still showed its Pod as 1/1 and Running. Another 300 seconds later, the Pod was Terminating. It stayed that way until we started the kubelet again.
claims:
  refuses:
    - { source: staging/src/k8s.io/kubectl/pkg/drain/filters.go, function: 'Helper.daemonSetFilter, Helper.localStorageFilter and Helper.unreplicatedFilter' }
  cut-off:
    - { cell: steps/node-dies.ts, whatIf: Pull the cable, holds: [NotReady, Terminating] }
    - { recording: life/node-dies.json, at: [a24, a26], holds: [stop, answered] }
  at-most-one:
    - { source: pkg/controller/statefulset/stateful_set_control.go, function: defaultStatefulSetControl.processReplica }
  program:
    - { cell: steps/node-dies.ts, holds: [NotReady, Terminating] }
  puzzle:
    - { cell: evidence/lose-a-node.ts, holds: [NotReady, 1/1, Running] }
  last-report:
    - { recording: story/scenarios/kubelet-down-long.json, at: kubectlWatch, holds: [NotReady, Running] }
  lease:
    - { ledger: m28 }
    - { source: pkg/kubelet/kubelet.go, function: NewMainKubelet }
  unknown:
    - { source: pkg/controller/nodelifecycle/node_lifecycle_controller.go, function: Controller.tryUpdateNodeHealth }
    - { source: pkg/controller/nodelifecycle/config/v1alpha1/defaults.go, function: RecommendedDefaultNodeLifecycleControllerConfiguration }
    - { recording: story/scenarios/kubelet-down-long.json, at: [e0119, e0125], holds: [Unknown, node.kubernetes.io/unreachable] }
  pod-not-ready:
    - { recording: life/node-dies.json, at: [a26, a29, a36, a37], holds: [answered, 'ready: false', 1/1, refused] }
    - { source: pkg/controller/util/node/controller_utils.go, function: MarkPodsNotReady }
    - { source: staging/src/k8s.io/endpointslice/utils.go, function: podToEndpoint }
    - { source: pkg/printers/internalversion/printers.go, function: printPod }
  toleration:
    - { recording: story/scenarios/kubelet-down-long.json, at: e0130, holds: NoExecute }
    - { source: plugin/pkg/admission/defaulttolerationseconds/admission.go, function: Plugin.Admit }
  still-counts:
    - { source: pkg/controller/controller_utils.go, function: IsPodActive }
  eviction:
    - { recording: life/node-dies.json, at: [a39, a40, a41], holds: [DeletionByTaintManager, Pending] }
    - { recording: story/scenarios/kubelet-down-long.json, at: [e0134, e0139], holds: [DeletionByTaintManager, delete] }
    - { source: pkg/controller/controller_utils.go, function: IsPodActive }
  stuck:
    - { recording: story/scenarios/kubelet-down-long.json, at: [e0143, e0294], holds: [Terminating, 'gracePeriodSeconds: 0'] }
  drain:
    - { source: staging/src/k8s.io/kubectl/pkg/drain/drain.go, function: Helper.evictPods }
    - { source: staging/src/k8s.io/kubectl/pkg/drain/default.go, function: RunCordonOrUncordon }
    - { source: pkg/registry/core/pod/storage/eviction.go, function: EvictionREST.checkAndDecrement }
    - { cell: life/drain.ts, holds: [cordoned, disruption budget] }
  moves:
    - { source: pkg/controller/tainteviction/taint_eviction.go, function: addConditionAndDeletePod }
    - { source: pkg/apis/core/validation/validation.go, function: ValidatePodUpdate }
  cleanup:
    - { recording: story/scenarios/kubelet-down-long.json, at: e0294, holds: [kubelet, delete] }
    - { source: pkg/controller/podgc/gc_controller.go, function: PodGCController.gcOrphaned }
  cloud:
    - { source: staging/src/k8s.io/cloud-provider/controllers/nodelifecycle/node_lifecycle_controller.go, function: CloudNodeLifecycleController.MonitorNodes }
  stateful:
    - { source: pkg/controller/statefulset/stateful_set_control.go, function: defaultStatefulSetControl.processReplica }
  out-of-service:
    - { source: pkg/controller/podgc/gc_controller.go, function: PodGCController.gcTerminating }
    - { source: pkg/controller/volume/attachdetach/util/util.go, function: DetermineVolumeAction }
  brakes:
    - { source: pkg/controller/nodelifecycle/node_lifecycle_controller.go, function: Controller.ComputeZoneState }
    - { source: pkg/controller/nodelifecycle/node_lifecycle_controller.go, function: Controller.ReducedQPSFunc }
    - { source: pkg/controller/nodelifecycle/node_lifecycle_controller.go, function: Controller.handleDisruption }
  budgets:
    - { source: pkg/controller/tainteviction/taint_eviction.go, function: addConditionAndDeletePod }
    - { source: pkg/controller/daemon/util/daemonset_util.go, function: AddOrUpdateDaemonPodTolerations }
  recorded:
    - { recording: story/scenarios/kubelet-down-long.json, at: [e0119, e0130, e0139, e0294], holds: ['at: 53847.6', 'at: 353891.2'] }
waived:
  said again:
    - After six minutes, Kubernetes
