claims:
  own-args:
    - { cell: steps/create-container.ts, whatIf: Set args, holds: /docker-entrypoint.sh nginx -v }
  args:
    - { source: internal/cri/opts/spec_opts.go, function: WithProcessArgs, project: containerd }
  args-replace:
    - { source: internal/cri/opts/spec_opts.go, function: WithProcessArgs, project: containerd }
  after-two-dashes:
    - { source: staging/src/k8s.io/kubectl/pkg/generate/versioned/run.go, function: BasicPod.Generate }
  starts-nothing:
    - { ledger: m22 }
    - { source: internal/cri/server/container_create.go, function: criService.createContainer, project: containerd }
  config-error:
    - { recording: story/scenarios/run-as-nonroot.json, at: e0103, holds: [CreateContainerConfigError] }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.startContainer }
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.makeEnvironmentVariables }
  three-pods:
    - { cell: node/which-program.ts, holds: [/docker-entrypoint.sh nginx-debug, 'sleep 60'] }
  service-variables:
    - { ledger: m23 }
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.makeEnvironmentVariables }
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.getServiceEnvVarMap }
  redis-port:
    - { source: pkg/kubelet/envvars/envvars.go, function: makeLinkVariables }
  early-and-late:
    - { cell: node/service-variables.ts, holds: SHOP_SERVICE_HOST }
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.makeEnvironmentVariables }
    - { cell: node/service-variables.ts, holds: SHOP_SERVICE_HOST }
  paths:
    - { recording: story/runc.json, at: containers.nginx.config.json.mounts, holds: [/var/lib/kubelet/pods/, /sandboxes/] }
    - { recording: story/runc.json, at: containers.nginx.config.json.mounts, holds: [/etc/hosts, termination-log, /sandboxes/, resolv.conf, serviceaccount] }
    - { cell: node/mounts.ts, holds: /etc/resolv.conf }
  hardened:
    - { source: pkg/kubelet/kuberuntime/security_context.go, function: kubeGenericRuntimeManager.determineEffectiveSecurityContext }
    - { recording: story/runc.json, at: containers.hardened, holds: [readOnlyRootFilesystem, '"noNewPrivileges":true', '"readonly":true', '"uid":101'] }
    - { source: pkg/securitycontext/util.go, function: AddNoNewPrivileges }
    - { recording: story/runc.json, at: containers.nginx.config.json.process, holds: ['"uid":0', CAP_AUDIT_WRITE] }
    - { source: pkg/cap/cap_linux.go, function: Known, project: containerd }
    - { ledger: c36 }
  created:
    - { cell: node/starts-nothing.ts, holds: [container created, runc create] }
    - { ledger: m22 }
  one-shim:
    - { ledger: m24 }
  read-only:
    - { cell: node/read-only.ts, holds: [/run/nginx.pid, Read-only file system] }
  port-80:
    - { recording: story/runc.json, at: containers.pause.config.json.linux.sysctl, holds: net.ipv4.ip_unprivileged_port_start }
    - { cell: node/port-80.ts, holds: [ip_unprivileged_port_start = 0, Running] }
  command-keeps:
    - { source: internal/cri/opts/spec_opts.go, function: WithProcessArgs, project: containerd }
  foreground:
    - { cell: steps/create-container.ts, holds: '/docker-entrypoint.sh nginx -g daemon off;' }
    - { source: cmd/containerd-shim-runc-v2/task/service.go, function: service.handleInitExit, project: containerd }
  env:
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.makeEnvironmentVariables }
    - { cell: node/config-json.ts, holds: COLOR=blue }
waived:
  said again:
    - By default, containerd puts
    - For nginx, ENTRYPOINT is a
    - The nginx image is unpacked
    - But the image is full
    - A Pod has two fields
    - So if an image stops
    - The kubelet collects
  direction:
    - On the node itself
    - Suppose that you just
