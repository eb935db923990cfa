simulator:
  - cni/cni.ts
  - cni/ptp.ts
upstream:
  - { source: plugins/main/ptp/ptp.go, project: CNI plugins }
  - { source: plugins/ipam/host-local/backend/allocator/allocator.go, project: CNI plugins }
  - { source: internal/cri/server/cni_conf_syncer.go, project: containerd }
notes:
  address-last: kubectl get pods -o wide shows <none> until the kubelet reports the address. For your Pod, that report doesn’t go out until nginx is running.
claims:
  no-add-on:
    - { source: pkg/kubelet/nodestatus/setters.go, function: ReadyCondition }
  fails:
    - { source: internal/cri/server/sandbox_run.go, function: criService.RunPodSandbox, project: containerd }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.SyncPod }
  empty-namespace:
    - { ledger: c24 }
  ptp:
    - { recording: story/nginx.json, at: [e0089, e0090], holds: [veth90a5c29e, eth0, host-local] }
    - { source: plugins/main/ptp/ptp.go, function: setupContainerVeth, project: CNI plugins }
    - {
        source: plugins/ipam/host-local/backend/disk/backend.go,
        function: Store.Reserve,
        project: CNI plugins,
      }
    - {
        source: plugins/ipam/host-local/backend/allocator/allocator.go,
        function: IPAllocator.GetIter,
        project: CNI plugins,
      }
  contract:
    - { recording: story/nginx.json, at: e0089, holds: [ADD, /var/run/netns/cni-, eth0, stdin, stdout] }
  address-last:
    - { recording: story/nginx.json, at: [e0093, e0134, e0279], holds: [10.244.1.2, Running, podIP] }
  host-local:
    - {
        source: plugins/ipam/host-local/backend/disk/backend.go,
        function: Store.Reserve,
        project: CNI plugins,
      }
    - {
        source: plugins/ipam/host-local/backend/allocator/allocator.go,
        function: IPAllocator.GetIter,
        project: CNI plugins,
      }
  side-by-side:
    - { recording: story/nginx.json, at: setup.cni, holds: [ptp, portmap] }
    - { recording: story/nginx.json, at: [e0088, e0089], holds: loopback }
    - { ledger: m19 }
  host-network:
    - { recording: story/scenarios/host-network.json, at: [e0033, e0099, e0107], holds: 172.18.0.3 }
    - { source: internal/cri/server/sandbox_run.go, function: criService.RunPodSandbox, project: containerd }
  routes:
    - { cell: evidence/between-nodes.ts, holds: [10.244.1.2 dev, 10.244.2.0/24 via] }
    - { source: plugins/main/ptp/ptp.go, function: setupHostVeth, project: CNI plugins }
  first-file:
    - { ledger: c27 }
  range:
    - { claim: cni-add/host-local }
    - { cell: evidence/cut-the-cable.ts, holds: [10.244.1.1/32, 200 OK] }
    - { cell: steps/cni-add.ts, holds: 10.244.1.2 dev }
  unplugged:
    - { cell: steps/cni-add.ts, whatIf: Unplug the cable, holds: [Failed to connect, 1/1, Running] }
waived:
  said again:
    - You can run a plugin by
    - Later, when nginx starts
  direction:
    - The plugin turns on IP forwarding
    - The last two lines undo that
