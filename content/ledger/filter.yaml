simulator:
  - scheduler/filter.ts
  - scheduler/queue/queue.ts
  - scheduler/plugins/taint-toleration.ts
upstream:
  - { source: pkg/scheduler/schedule_one.go }
  - { source: pkg/scheduler/backend/queue/scheduling_queue.go }
notes:
  enough: On a cluster with more than 100 nodes, the scheduler by default stops when it has found enough nodes that could run the Pod.
  batching: The scheduler can reuse its last result for identical Pods that arrive in a row, but with the default configuration, no Pod qualifies.
claims:
  batching:
    - { source: pkg/scheduler/framework/plugins/podtopologyspread/plugin.go, function: PodTopologySpread.SignPod }
    - { recording: story/nginx.json, at: [e0011, e0032], holds: [no node hint available, pod_not_batchable] }
    - { ledger: m09 }
  yours-last:
    - { claim: filter/first-refusal }
    - { source: pkg/scheduler/framework/runtime/framework.go, function: frameworkImpl.expandMultiPointPlugins }
  one-falls:
    - { recording: story/nginx.json, at: [e0012, e0043], holds: [control-plane, 'evaluatedNodes: 4', 'feasibleNodes: 3'] }
  cordon:
    - { source: pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go, function: NodeUnschedulable.Filter }
  keep-out:
    - { recording: story/nginx.json, at: e0012, holds: [control-plane, NoSchedule] }
    - { source: pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go, function: TaintToleration.Filter }
  toleration:
    - { claim: filter/keep-out }
    - { source: staging/src/k8s.io/api/core/v1/toleration.go, function: Toleration.ToleratesTaint }
  selector:
    - { source: pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go, function: NodeAffinity.PreFilter }
  two-left:
    - { cell: steps/filter.ts, whatIf: Cordon node-1, holds: were unschedulable }
    - { ledger: c18 }
  one-left:
    - { cell: steps/filter.ts, whatIf: 'Require an SSD, too', holds: ['node-2: passes', node affinity/selector] }
  none-left:
    - { cell: steps/filter.ts, whatIf: 'Request 1500m, too', holds: '0/4 nodes are available: 1 Insufficient cpu' }
  first-refusal:
    - { recording: scheduler/cycle-order.json, at: cycle.3, holds: [NodeUnschedulable, "stops at the node's first refusal"] }
    - { ledger: c18 }
  counted-twice:
    - { recording: scheduler/noderesourcesfit.json, at: cpu-and-memory, holds: '1 Insufficient cpu, 1 Insufficient memory' }
  woken-by-a-label:
    - { source: pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go, function: NodeAffinity.EventsToRegister }
    - { recording: scheduler/cycle-order.json, holds: 'unschedulableFlushSeconds: 300' }
    - { source: pkg/scheduler/backend/queue/scheduling_queue.go, function: PriorityQueue.flushUnschedulablePodsLeftover }
  four-reasons:
    - { cell: handoff/five-nodes.ts, holds: too-small }
  one-at-a-time:
    - { recording: scheduler/cycle-order.json, at: [cycle.0, cycle.1], holds: [PreEnqueue, QueueSort, PrioritySort] }
    - { source: pkg/scheduler/framework/plugins/queuesort/priority_sort.go, function: PrioritySort.Less }
    - { cell: handoff/last-come.ts, holds: default/dot }
  preempted:
    - { source: pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go, function: DefaultPreemption.SelectVictimsOnNode }
    - { cell: handoff/make-room.ts, holds: urgent }
  enough:
    - { recording: scheduler/cycle-order.json, holds: [below 100 nodes all are searched, nodes/125] }
    - { source: pkg/scheduler/schedule_one.go, function: Scheduler.numFeasibleNodesToFind }
  requests:
    - { source: pkg/scheduler/framework/plugins/noderesources/fit.go, function: fitsRequest }
  limits:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container_linux.go, function: kubeGenericRuntimeManager.calculateLinuxResources }
    - { cell: evidence/out-of-memory.ts, holds: memory.max }
  limit-as-request:
    - { source: pkg/apis/core/v1/defaults.go, function: SetDefaults_Pod }
  twelve-cpus:
    - { cell: handoff/requests-vs-limits.ts, holds: [three, Running] }
  not-helpful:
    - { cell: errors/no-node.ts, holds: Preemption is not helpful for scheduling }
    - { source: pkg/scheduler/framework/preemption/preemption.go, function: Evaluator.findCandidates }
    - { source: pkg/scheduler/framework/plugins/noderesources/fit.go, function: fitsRequest }
  idle-and-full:
    - { source: pkg/scheduler/framework/plugins/noderesources/fit.go, function: fitsRequest }
  describe-node:
    - { recording: kubectl/describe.json, holds: ['Taints:', 'Labels:', 'Allocatable:'] }
waived:
  said again:
    - The scheduler has four nodes
    - To match them up
  direction:
    - Finally, request one and a half
    - -L shows a label
    - On top of that, nginx needs
    - Try your plugin on 30 busy days
  guess:
    - One day, a Pod of yours
