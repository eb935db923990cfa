simulator:
  - kubelet/pod-worker.ts
upstream:
  - { source: pkg/kubelet/pod_workers.go }
  - { source: pkg/kubelet/kubelet.go }
  - { source: pkg/kubelet/volumemanager/volume_manager.go }
  - { source: pkg/volume/util/atomic_writer.go }
notes:
  reports-first: Before the first sync, the kubelet checks that the Pod fits. It reports the Pod as ContainerCreating before it waits for the volumes.
  where-it-goes: We timed 20 Pod startups on a real node that already had the image. The wait for the volume was the longest part there, too.
  token: The kubelet requests a token for the Pod’s volume, and replaces it about every 48 minutes. The API server only accepts the token as long as the Pod exists.
  pod-cgroup: Before the kubelet asks containerd for anything, it creates the Pod’s cgroup, which Linux uses to limit CPU and memory.
claims:
  empty-dir:
    - { claim: sync-pod/two-lists }
    - { cell: steps/sync-pod.ts, whatIf: Mount an empty folder, holds: Container started }
  pod-cgroup:
    - { ledger: m15 }
  unused:
    - { source: pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go, function: desiredStateOfWorldPopulator.processPodVolumes }
  in-order:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.computeInitContainerActions }
    - { cell: node/in-order.ts, holds: [proxy running, setup exited, nginx running] }
  own-pods:
    - { ledger: c14 }
  worker:
    - { source: pkg/kubelet/pod_workers.go, function: podWorkers.podWorkerLoop }
    - { recording: story/nginx.json, at: [e0045, e0048] }
  reports-first:
    - { source: pkg/kubelet/kubelet.go, function: Kubelet.HandlePodAdditions }
    - { recording: story/nginx.json, at: e0054, holds: [get, pods] }
    - { recording: story/nginx.json, at: e0060, holds: [hostIP, startTime, ContainerCreating] }
    - { ledger: m11 }
    - { ledger: m12 }
  longest-part:
    - { source: pkg/kubelet/volumemanager/volume_manager.go, function: volumeManager.WaitForAttachAndMount }
    - { ledger: m16 }
    - { recording: story/nginx.json, at: [e0061, e0068, e0075, e0076] }
    - { cell: evidence/where-time-goes.ts, holds: 341 ms }
    - { recording: story/timings.json, at: results.cached.phases, holds: [204.7, 108.4, 185.4] }
  shows-nothing-else:
    - { cell: node/missing-settings.ts, holds: ContainerCreating }
    - { recording: story/scenarios/configmap-missing.json, at: kubectlWatch, holds: ContainerCreating }
  stuck:
    - { cell: steps/sync-pod.ts, whatIf: Mount a missing ConfigMap, holds: [FailedMount, not found] }
    - { claim: sync-pod/shows-nothing-else }
    - { source: pkg/kubelet/kubelet.go, function: Kubelet.SyncPod }
  hundred-seconds:
    - {
        recording: story/scenarios/configmap-missing.json,
        at: [e0046, e0094, e0105],
        holds: [FailedMount, RunPodSandbox],
      }
    - {
        source: pkg/util/goroutinemap/exponentialbackoff/exponential_backoff.go,
        function: ExponentialBackoff.Update,
      }
  token:
    - { source: pkg/kubelet/token/token_manager.go, function: Manager.requiresRefresh }
    - {
        recording: story/nginx.json,
        at: [e0071, e0073, e0074],
        holds: [boundObjectRef, tmpfs, performed write],
      }
    - { source: pkg/volume/util/atomic_writer.go, function: AtomicWriter.Write }
    - { ledger: m14 }
  where-it-goes:
    - { recording: story/timings.json, at: results.cached.phases, holds: [717, 185.4, 86, 204.7, 108.4] }
  evicted:
    - { source: pkg/kubelet/eviction/eviction_manager.go, function: managerImpl.synchronize }
    - { cell: errors/evicted.ts, holds: Evicted }
  cri:
    - { source: staging/src/k8s.io/cri-client/pkg/remote_runtime.go, function: remoteRuntimeService.RunPodSandbox }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.SyncPod }
  init-first:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.computeInitContainerActions }
    - { source: pkg/printers/internalversion/printers.go, function: printPod }
  without-scheduler:
    - { ledger: c14 }
    - { source: pkg/kubelet/config/apiserver.go, function: NewSourceApiserver }
  qos:
    - { source: pkg/kubelet/eviction/helpers.go, function: rankMemoryPressure }
    - { source: pkg/apis/core/v1/helper/qos/qos.go, function: ComputePodQOS }
    - { recording: story/nginx.json, at: e0002, holds: 'qosClass: BestEffort' }
  fills-volume:
    - { claim: sync-pod/token }
    - { ledger: m13 }
    - { source: plugin/pkg/admission/serviceaccount/admission.go, function: shouldAutomount }
  two-lists:
    - { source: pkg/kubelet/kubelet_pods.go, function: makeMounts }
    - { source: pkg/volume/configmap/configmap.go, function: configMapVolumeMounter.SetUpAt }
    - { source: pkg/volume/emptydir/empty_dir.go, function: emptyDir.setupDir }
waived:
  direction:
    - If a Pod of yours
