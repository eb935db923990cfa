simulator:
  - containerd/run-pod-sandbox.ts
  - containerd/spec/oci-spec.ts
upstream:
  - { source: internal/cri/server/sandbox_run.go, project: containerd }
  - { source: internal/cri/server/podsandbox/sandbox_run_linux.go, project: containerd }
  - { source: build/pause/linux/pause.c }
claims:
  port-taken:
    - { cell: steps/run-pod-sandbox.ts, whatIf: Share the node’s network, holds: ['bind() to 0.0.0.0:80 failed (98: Address already in use)'] }
    - { source: pkg/kubelet/kuberuntime/util/util.go, function: NetworkNamespaceForPod }
  own-ports:
    - { cell: steps/run-pod-sandbox.ts, whatIf: Give each Pod a network namespace, holds: [10.244.1.2, 10.244.1.3, start worker process] }
  pause-c:
    - { claim: run-pod-sandbox/what-pause-keeps }
    - { source: build/pause/linux/pause.c, function: main }
  what-pause-keeps:
    - { ledger: c25 }
    - { cell: evidence/inside-run-pod-sandbox.ts, holds: [portmap ADD, runc create] }
    - {
        recording: story/runc.json,
        at: containers.nginx.config.json.linux.namespaces,
        holds: [/ns/ipc, /ns/uts],
      }
  mounted:
    - { recording: story/nginx.json, at: [e0085, e0087, e0088, e0094, e0126, e0129, e0131] }
    - { recording: story/runc.json, at: containers.pause.config.json.linux.namespaces, holds: /var/run/netns }
    - { source: pkg/netns/netns_linux.go, function: newNS, project: containerd }
    - { source: internal/cri/server/sandbox_run.go, function: criService.RunPodSandbox, project: containerd }
  one-call:
    - { claim: sync-pod/cri }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_sandbox.go, function: kubeGenericRuntimeManager.createPodSandbox }
    - { recording: story/nginx.json, at: e0084, holds: [hostname, dnsConfig, logDirectory, cgroupParent] }
  pinned:
    - { ledger: m17 }
    - { source: pkg/kubelet/images/image_gc_manager.go, function: realImageGCManager.imagesInEvictionOrder }
  pid-1:
    - { cell: steps/run-pod-sandbox.ts, holds: ['net    6      616', 'uts    6      616', 'ipc    6      616', 'mnt    1      616', 'pid    1      616'] }
  survives:
    - { cell: steps/run-pod-sandbox.ts, whatIf: Kill nginx, holds: [10.244.1.2, 'net    6      616'] }
  falls:
    - { cell: steps/run-pod-sandbox.ts, whatIf: Kill pause, holds: NotReady }
    - { claim: run-pod-sandbox/sandbox-changed }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.computePodActions }
    - { source: internal/cri/server/sandbox_stop.go, function: criService.stopPodSandbox, project: containerd }
  needs-a-process:
    - { source: internal/lib/sandbox/sandbox_linux.go, function: Sandbox.NeedsInfra, project: CRI-O }
    - { source: internal/config/nsmgr/nsmgr_linux.go, function: NamespaceManager.NewPodNamespaces, project: CRI-O }
    - { source: internal/cri/server/podsandbox/sandbox_run.go, function: Controller.Start, project: containerd }
    - { source: pkg/kubelet/kuberuntime/util/util.go, function: PidNamespaceForPod }
    - { source: build/pause/linux/pause.c, function: sigreap }
    - { claim: run-pod-sandbox/mounted }
  one-machine:
    - { claim: run-pod-sandbox/what-pause-keeps }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.SyncPod }
  stands-for:
    - { source: internal/cri/server/events.go, function: criService.handleSandboxExit, project: containerd }
    - { cell: steps/run-pod-sandbox.ts, whatIf: Kill pause, holds: NotReady }
  sandbox-changed:
    - { cell: evidence/kill-pause.ts, holds: [SandboxChanged, 'after:  10.244.1.3'] }
    - { source: pkg/kubelet/kuberuntime/util/util.go, function: PodSandboxChanged }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.SyncPod }
waived:
  said again:
    - intranet has moved on
    - pause is containerd's way
    - The kubelet never asked
    - So pause isn't one of your
    - Sandboxes have their own list
    - The NSFS column shows the file
    - That's why crictl ps doesn't
    - The kubelet asks containerd for a sandbox
    - It's called pause
    - When nginx starts
  direction:
    - You may meet this at work
    - If you see that
    - To get its process ID
    - On kind, each node
    - The last command lists
