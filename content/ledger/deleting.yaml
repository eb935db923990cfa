simulator:
  - kubelet/pods/kill-pod.ts
  - linux/process.ts
  - containerd/tasks/stop-containers.ts
upstream:
  - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go }
  - { source: staging/src/k8s.io/apiserver/pkg/registry/rest/delete.go }
notes:
  recorded: We deleted an nginx Pod whose preStop hook ran sleep 3. The kubelet ran the hook, and then called StopContainer with a timeout of 27 seconds. nginx exited right away, and about a second later, the kubelet deleted the Pod with a grace period of 0.
claims:
  saves:
    - { cell: steps/deleting.ts, whatIf: Add the handler, holds: That took 11 s }
  program:
    - { cell: steps/deleting.ts, holds: That took 31 s }
  two-pods:
    - { recording: story/scenarios/delete-grace.json, at: e0113, holds: 'ms: 1439.4' }
    - { cell: steps/deleting.ts, holds: That took 31 s }
  mark:
    - { source: staging/src/k8s.io/apiserver/pkg/registry/rest/delete.go, function: BeforeDelete }
    - { source: pkg/registry/core/pod/strategy.go, function: podStrategy.CheckGracefulDelete }
    - { recording: story/scenarios/delete-grace.json, at: kubectlWatch, holds: Terminating }
  hook:
    - { source: staging/src/k8s.io/endpointslice/utils.go, function: podToEndpoint }
    - { recording: story/scenarios/delete-prestop.json, at: [e0140, e0144], holds: [ExecSync, StopContainer, '27'] }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.killContainer }
  signal:
    - { recording: story/scenarios/delete-force.json, at: e0135, holds: [kill, '15'] }
  pid-1:
    - { recording: life/deleting-ignores-term.json, at: [a15, a17], holds: [SIGTERM, SIGKILL] }
    - { ledger: c33 }
    - { cell: steps/deleting.ts, holds: 31 s }
  kill:
    - { recording: story-variations/delete-ignores-term.json, at: [e0051, e0053, e0060], holds: [StopContainer, '15', '9'] }
    - { recording: life/deleting-ignores-term.json, at: [a17, a20], holds: [SIGKILL, 'exitCode: 137'] }
  removal:
    - { recording: story/scenarios/delete-grace.json, at: e0203, holds: [kubelet, delete, 'gracePeriodSeconds: 0'] }
    - { source: pkg/kubelet/status/status_manager.go, function: manager.canBeDeleted }
  finalizers:
    - { recording: life/deleting-finalizer.json, at: [a20, a22, a24], holds: [example.com/keep, No resources found] }
    - { source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, function: ShouldDeleteDuringUpdate }
  nginx:
    - { ledger: m30 }
    - { recording: story/scenarios/delete-grace.json, at: e0129, holds: [StopContainer, 'ms: 99.924'] }
  held:
    - { recording: life/deleting-finalizer.json, at: a21, holds: Completed }
    - { cell: life/hold-a-pod.ts, holds: [Completed, 2m1s] }
  only-a-limit:
    - { claim: deleting/nginx }
    - { claim: deleting/saves }
  force:
    - { recording: story/scenarios/delete-force.json, at: [e0115, e0132], holds: ['gracePeriodSeconds: 0', 'ms: 2090.262'] }
    - { source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, function: Store.updateForGracefulDeletionAndFinalizers }
  other-signal:
    - { ledger: m30 }
  no-wait:
    - { source: pkg/registry/core/pod/strategy.go, function: podStrategy.CheckGracefulDelete }
  no-timer:
    - { claim: node-dies/out-of-service }
    - { source: pkg/controller/podgc/gc_controller.go, function: PodGCController.gcOrphaned }
    - { source: staging/src/k8s.io/apiserver/pkg/registry/rest/delete.go, function: BeforeDelete }
    - { recording: story/scenarios/kubelet-down-long.json, at: e0143, holds: Terminating }
  recorded:
    - { recording: story/scenarios/delete-prestop.json, at: [e0140, e0144, e0214], holds: [sleep, '27', 'gracePeriodSeconds: 0'] }
  grace:
    - { claim: deleting/mark }
waived:
  said again:
    - The script never finds out
    - If it's a shell or another wrapper
  direction:
    - Give it a handler
    - Run kubectl exec NAME
    - In a Dockerfile, write
    - In a start script, put exec
    - If you can't add a handler
  guess:
    - This one saves for ten seconds
