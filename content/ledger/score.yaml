simulator:
  - scheduler/score.ts
  - scheduler/plugins/image-locality.ts
upstream:
  - { source: pkg/scheduler/schedule_one.go }
  - { source: pkg/scheduler/framework/runtime/framework.go }
  - { source: pkg/scheduler/framework/plugins/imagelocality/image_locality.go }
notes:
  same-marks: On the cluster we recorded, the scheduler’s log has the same points and totals as the book.
claims:
  three-left:
    - { recording: story/nginx.json, at: [e0012, e0028, e0029, e0030], holds: [control-plane, NoSchedule, node-1, node-2, node-3] }
    - { recording: story/nginx.json, at: e0033, holds: node-1 }
  totals:
    - { recording: story/nginx.json, at: [e0028, e0029, e0030], holds: ["397", "394", "96"] }
  points:
    - { source: pkg/scheduler/framework/runtime/framework.go, function: frameworkImpl.RunScorePlugins }
  two-matter:
    - { recording: story/nginx.json, at: [e0016, e0017, e0028], holds: [TaintToleration, NodeResourcesFit, "300", "97", "397"] }
  outvoted:
    - { cell: steps/score.ts, whatIf: Give node-3 100 points, holds: [node-1 has the highest total, "397"] }
  affinity:
    - { source: pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go, function: NodeAffinity.Filter }
    - { source: pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go, function: NodeAffinity.Score }
  who-scores:
    - { ledger: c19 }
    - {
        recording: scheduler/cycle-order.json,
        at: scoreWeights,
        holds: [TaintToleration, NodeResourcesFit, VolumeBinding, PodTopologySpread],
      }
    - {
        recording: story/nginx.json,
        at: [e0016, e0017, e0018, e0019],
        holds: [TaintToleration, NodeResourcesFit, DynamicResources, ImageLocality],
      }
  taint:
    - { recording: story/nginx.json, at: setup.nodes, holds: PreferNoSchedule }
    - { recording: story/nginx.json, at: [e0016, e0020, e0024], holds: ["300", "0"] }
    - { recording: scheduler/cycle-order.json, at: scoreWeights, holds: "TaintToleration: 3" }
  one-cpu:
    - { recording: story/nginx.json, at: [e0013, e0014], holds: ["100", "209715200", "2000", "1000"] }
    - { recording: story/nginx.json, at: [e0017, e0021], holds: ["97", "94"] }
  room-points:
    - { claim: score/one-cpu }
    - { recording: story/nginx.json, at: [e0013, e0015, e0030], holds: ["2000", "17179869184", "96"] }
  spread-is-a-score:
    - { source: pkg/scheduler/framework/plugins/podtopologyspread/plugin.go, function: systemDefaultConstraints }
    - { recording: scheduler/cycle-order.json, at: scoreWeights, holds: "PodTopologySpread: 2" }
    - { cell: handoff/outvoted.ts, holds: "Replicas: node-1 node-1 node-2" }
  hard-spread:
    - { source: pkg/scheduler/framework/plugins/podtopologyspread/filtering.go, function: PodTopologySpread.Filter }
  affinity-weight:
    - { source: pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go, function: NodeAffinity.NormalizeScore }
    - { recording: scheduler/cycle-order.json, at: scoreWeights, holds: "NodeAffinity: 2" }
    - { cell: handoff/outvoted.ts, holds: [NodeAffinity, "200", "296"] }
  never-moves:
    - { cell: handoff/replicas.ts, holds: "uncordon node-3:\n  node-1 node-1 node-2 node-2" }
  old-pods-count:
    - { source: pkg/scheduler/framework/plugins/podtopologyspread/common.go, function: countPodsMatchSelector }
    - { cell: handoff/replicas.ts, holds: node-1 node-1 node-3 node-3 }
  requests-not-use:
    - { source: pkg/scheduler/framework/plugins/noderesources/least_allocated.go, function: leastResourceScorer }
  called-for-each-node:
    - { source: pkg/scheduler/framework/runtime/framework.go, function: frameworkImpl.RunScorePlugins }
  disk-labels:
    - { claim: filter/one-left }
  plugin-of-your-own:
    - { cell: handoff/prefer-quiet-nodes.ts, holds: [PreferQuietNodes, "500"] }
  single-node:
    - { ledger: c21 }
  highest-becomes-hundred:
    - { source: pkg/scheduler/framework/plugins/helper/normalize_score.go, function: DefaultNormalizeScore }
    - { cell: evidence/most-memory.ts, holds: MostMemory }
  most-allocated:
    - { source: pkg/scheduler/framework/plugins/podtopologyspread/plugin.go, function: systemDefaultConstraints }
    - { source: pkg/scheduler/framework/plugins/noderesources/most_allocated.go, function: mostResourceScorer }
  extender:
    - { source: pkg/scheduler/schedule_one.go, function: findNodesThatPassExtenders }
    - { source: pkg/scheduler/extender.go, function: HTTPExtender.Prioritize }
  extender-points:
    - { source: pkg/scheduler/schedule_one.go, function: prioritizeNodes }
    - { cell: handoff/extender.ts, holds: [node-2, "494"] }
  fourteen:
    - { source: pkg/scheduler/schedule_one.go, function: Scheduler.findNodesThatPassFilters }
    - { ledger: c20 }
    - { cell: handoff/tie.ts, holds: tie-14 }
  same-marks:
    - { recording: story/nginx.json, at: [e0016, e0028, e0029, e0030], holds: ["300", "397", "394", "96"] }
waived:
  said again:
    - intranet has a node
  guess:
    - Your plugin gives it 100 points
  direction:
    - In chapter 3
    - If your code reads a label
    - Try your plugin on 30 busy days
    - Remove --v=10
    - On a cluster set up with
