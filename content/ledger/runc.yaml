simulator:
  - runc/system-calls.ts
  - runc/runc.ts
  - containerd/spec/security-context.ts
upstream:
  - { source: libcontainer/nsenter/nsexec.c, project: runc }
  - { source: libcontainer/process_linux.go, project: runc }
  - { source: libcontainer/standard_init_linux.go, project: runc }
  - { source: libcontainer/exeseal/overlayfs_linux.go, project: runc }
notes:
  relay: "The picture shows one process, but it takes four to create a container: runc create and three helpers. One reason is that a process can’t enter a new PID namespace; only its children can. The last helper becomes PID 1."
  cgroup-v2: The book’s kernel is simulated. It generates the system calls from the container’s configuration, in the order we recorded. The cluster we recorded used cgroup v1, and the book shows the calls for v2. With v2, each container gets its own cgroup namespace, unless it’s privileged.
  recorded-order: "We recorded runc’s system calls. It runs from a read-only copy of itself, and it installs a seccomp filter before it drops capabilities, unless the Pod sets allowPrivilegeEscalation: false."
claims:
  shell:
    - { claim: runc/look-path }
    - { claim: create-container/args-replace }
  recorded-order:
    - { ledger: c37 }
    - { ledger: m25 }
  two-commands:
    - { recording: story/runc.json, at: createAndStart, holds: ['runc create', 'runc start', 'exec FIFO'] }
  typo:
    - { cell: steps/runc.ts, whatIf: Mistype the name, holds: StartError }
    - { source: libcontainer/standard_init_linux.go, function: linuxStandardInit.Init, project: runc }
  ordinary-process:
    - { ledger: c32 }
    - { recording: story/runc.json, at: processes, holds: [stage 0, stage 1, stage 2] }
  cgroup-first:
    - { ledger: c38 }
    - { source: libcontainer/process_linux.go, function: initProcess.start, project: runc }
  namespaces:
    - { ledger: c33 }
    - { recording: story/runc.json, at: processes, holds: [PID 1 of the new PID namespace] }
    - { cell: first-breath/four-processes.ts, holds: [setns, 'unshare(CLONE_NEWNS|CLONE_NEWCGROUP|CLONE_NEWPID)'] }
  pivot:
    - { ledger: c35 }
    - { ledger: c34 }
  less:
    - { recording: story/runc.json, at: containers.nginx.order, holds: [bounding set cut, gid, uid] }
    - { recording: story/runc.json, at: containers.nginx.config.json.process.capabilities, holds: [CAP_CHOWN, CAP_AUDIT_WRITE] }
  fifo:
    - { recording: story/runc.json, at: createAndStart, holds: [which blocks, writes one byte and calls execve] }
    - { source: libcontainer/standard_init_linux.go, function: linuxStandardInit.Init, project: runc }
  only-create:
    - { cell: steps/runc.ts, holds: [nginx is PID 1, PID 625] }
  cpu-max:
    - { cell: steps/runc.ts, holds: 'cpu.max: max 100000' }
    - { source: pkg/kubelet/cm/helpers_linux.go, function: MilliCPUToQuota }
  look-path:
    - { source: libcontainer/standard_init_linux.go, function: linuxStandardInit.Init, project: runc }
  four-processes:
    - { ledger: m26 }
    - { cell: first-breath/four-processes.ts, holds: blocks }
  quota:
    - { recording: story/runc.json, at: containers.hardened.config.json.linux.resources.cpu, holds: ['quota: 50000', 'period: 100000'] }
    - { cell: first-breath/limits.ts, holds: '50000' }
  exits:
    - { recording: story/runc.json, at: createAndStart, holds: ['runc create', 'runc start'] }
    - { source: cmd/containerd-shim-runc-v2/process/init.go, function: Init.Create, project: containerd }
  relay:
    - { recording: story/runc.json, at: processes, holds: [stage 0, stage 1, stage 2, PID 1 of the new PID namespace] }
  cgroup-v2:
    - { recording: story/runc.json, at: artefacts, holds: [cgroup v2, a cgroup namespace is unshared as well] }
  root-can:
    - { recording: story/runc.json, at: containers.nginx.config.json.process.capabilities, holds: [CAP_CHOWN, CAP_NET_RAW] }
    - { cell: first-breath/what-root-can-do.ts, holds: 'sethostname: Operation not permitted' }
  user-namespace:
    - { source: pkg/kubelet/userns/userns_manager.go, function: UsernsManager.GetOrCreateUserNamespaceMappings }
  oom-killed:
    - { cell: steps/runc.ts, whatIf: Run out of memory, holds: OOMKilled }
    - { cell: evidence/out-of-memory.ts, holds: [memory.max, '67108864'] }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container_linux.go, function: kubeGenericRuntimeManager.calculateLinuxResources }
  limit-in-cgroup:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container_linux.go, function: kubeGenericRuntimeManager.calculateLinuxResources }
  no-filter:
    - { ledger: c36 }
  becomes-nginx:
    - { claim: runc/fifo }
    - { ledger: c39 }
  own-namespaces:
    - { claim: runc/namespaces }
  roots-folders:
    - { source: libcontainer/init_linux.go, function: setupUser, project: runc }
    - { cell: evidence/not-root.ts, holds: [/var/cache/nginx, Permission denied] }
waived:
  direction:
    - To ask the node for its containers
    - Run these commands as root
    - The second one looks up
    - Your Pod's command has a typo
    - Set a limit of 64 MiB
  said again:
    - Now comes the kubelet's
