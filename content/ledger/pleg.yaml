simulator:
  - kubelet/pleg.ts
  - kubelet/containers/crash-back-off.ts
  - kubelet/pod-worker.ts
upstream:
  - { source: pkg/kubelet/pleg/generic.go }
  - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go }
notes:
  on-demand: Since Kubernetes 1.36, PLEG runs an extra check as soon as a Pod’s containers have been started. In older versions, you’d have seen ContainerCreating for another half second.
claims:
  round:
    - { ledger: c40 }
    - { source: pkg/kubelet/pleg/generic.go, function: GenericPLEG.Relist }
  on-demand:
    - { ledger: c42 }
    - { ledger: c41 }
    - { source: pkg/kubelet/pleg/generic.go, function: GenericPLEG.RequestRelist }
  unhealthy:
    - { source: pkg/kubelet/pleg/generic.go, function: GenericPLEG.Healthy }
    - { source: pkg/kubelet/runtime.go, function: runtimeState.runtimeErrors }
  new-container:
    - { recording: story/scenarios/crash-exit1.json, at: [e0073, e0133], holds: CreateContainer }
    - { cell: first-breath/another-one.ts, holds: [RunPodSandbox, CreateContainer, 'restarts: 1'] }
  same-pod:
    - { claim: pleg/new-container }
  three-failures:
    - { claim: status-patch/every-ten }
  liveness:
    - { cell: steps/pleg.ts, whatIf: Probe the hanging nginx, holds: Last exit code }
    - { source: pkg/kubelet/prober/worker.go, function: worker.doProbe }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.computePodActions }
  probe-back-off:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.SyncPod and doBackOff }
  readiness:
    - { cell: evidence/probed.ts, holds: [1/1, 0/1] }
    - { ledger: c44 }
  previous:
    - { source: pkg/kubelet/pod_container_deletor.go, function: getContainersToDeleteInPod }
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.validateContainerLogStatus }
    - { recording: story/scenarios/crash-exit1.json, at: e0562, holds: [exited, non-existent] }
  back-off:
    - { ledger: m32 }
    - { cell: steps/pleg.ts, whatIf: Make nginx crash, holds: [CrashLoopBackOff, 'Last exit code: 1'] }
  script:
    - { cell: steps/pleg.ts, holds: [1/1, Running] }
  crash-loop:
    - { ledger: m32 }
    - { cell: errors/crash-loop.ts, holds: CrashLoopBackOff }
  forgiven:
    - { source: pkg/kubelet/kubelet.go, function: NewMainKubelet }
  first-check:
    - { claim: pleg/on-demand }
    - { recording: story/nginx.json, at: [e0260, e0262], holds: ContainerStarted }
  wakes-sync:
    - { source: pkg/kubelet/kubelet.go, function: Kubelet.syncLoopIteration and isSyncPodWorthy }
waived:
  said again:
    - From then on
    - Neither name tells you
  direction:
    - A probe goes next to
    - These commands use your first node
    - Suppose that the container fails
