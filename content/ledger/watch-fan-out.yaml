simulator:
  - apiserver/watch-cache.ts
  - api/client/informer.ts
upstream:
  - { source: staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go }
  - { source: staging/src/k8s.io/apiserver/pkg/storage/cacher/watch_cache.go }
  - { source: pkg/registry/core/pod/strategy.go }
  - { source: staging/src/k8s.io/client-go/tools/cache/reflector.go }
notes:
  selections: The scheduler asks for all Pods that haven’t finished. It watches running Pods, too, to know how much room is left on each node.
  own-node: Each kubelet only asks for the Pods on its own node, so the kubelet on node-1 gets your Pod once it’s bound.
  opening-delay: Your Pod is stored 74 ms after you press Enter. Opening your own watch takes about 5 ms, so the times in this step’s program are that much later.
claims:
  catches-up:
    - { claim: watch-fan-out/informer }
    - { source: staging/src/k8s.io/client-go/tools/cache/reflector.go, function: Reflector.list }
  gets-added:
    - { claim: watch-fan-out/a-line-of-json }
    - { claim: watch-fan-out/own-node }
  opening-delay:
    - { cell: steps/watch-fan-out.ts, holds: 79.000ms }
  resumed:
    - { cell: steps/watch-fan-out.ts, whatIf: 'Break the watch, and resume it', holds: [resourceVersion=, 'nginx: Running'] }
    - { source: staging/src/k8s.io/client-go/tools/cache/reflector.go, function: Reflector.watch }
    - { cell: handoff/too-late.ts, holds: '410' }
  a-line-of-json:
    - { source: staging/src/k8s.io/client-go/tools/cache/reflector.go, function: Reflector.watch }
    - { source: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/watch.go, function: WatchServer.HandleHTTP }
    - { recording: story/nginx.json, at: setup.watchersOpenBefore, holds: ['system:kube-scheduler', 'system:node:node-1', 'system:kube-controller-manager', 'system:apiserver'] }
    - { recording: story/nginx.json, holds: [kubectlWatch] }
  selections:
    - { ledger: c15 }
    - { recording: story/nginx.json, at: setup.watchersOpenBefore, holds: ['fieldSelector=spec.nodeName%3Dnode-1', 'fieldSelector=status.phase%21%3DSucceeded%2Cstatus.phase%21%3DFailed'] }
    - { ledger: c17 }
  renewed:
    - { source: staging/src/k8s.io/client-go/tools/cache/reflector.go, function: Reflector.ListAndWatchWithContext }
    - { source: staging/src/k8s.io/client-go/tools/cache/reflector.go, function: Reflector.watch }
  own-node:
    - { recording: story/nginx.json, at: setup.watchersOpenBefore, holds: ['fieldSelector=spec.nodeName%3Dnode-1', 'fieldSelector=status.phase%21%3DSucceeded%2Cstatus.phase%21%3DFailed'] }
    - { ledger: c17 }
  types:
    - { cell: evidence/selections.ts, holds: [MODIFIED, DELETED] }
  told-deleted:
    - { cell: evidence/selections.ts, holds: DELETED }
  away:
    - { cell: handoff/too-late.ts, holds: '410' }
    - { source: staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go, function: watcherBookmarkTimeBuckets.popExpiredWatchersThreadUnsafe }
    - { source: staging/src/k8s.io/apiserver/pkg/storage/cacher/watch_cache.go, function: watchCache.resizeCacheLocked }
  bookmark:
    - { cell: handoff/too-late.ts, holds: '410' }
    - { source: staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go, function: watcherBookmarkTimeBuckets.popExpiredWatchersThreadUnsafe }
  table-by-name:
    - { source: staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go, function: Cacher.startDispatching }
    - { ledger: c17 }
  one-watch-in-etcd:
    - { ledger: c16 }
    - { recording: story/experiments.json, at: watchCache, holds: ['28', '60'] }
  informer:
    - { source: pkg/scheduler/scheduler.go, function: newPodInformer }
    - { source: staging/src/k8s.io/client-go/tools/cache/controller.go, function: processDeltas }
    - { claim: watch-fan-out/renewed }
  numbered:
    - { cell: steps/watch-fan-out.ts, holds: ADDED }
    - { claim: etcd-and-raft/revisions }
  field-selector:
    - { source: pkg/registry/core/pod/strategy.go, function: ToSelectableFields }
waived:
  direction:
    - This program opens your watch
  comparison:
    - The bottom one is yours
