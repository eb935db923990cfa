simulator:
  - containerd/spec/oci-spec.ts
  - kubelet/containers/service-environment.ts
  - containerd/spec/security-context.ts
upstream:
  - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go }
  - { source: pkg/kubelet/envvars/envvars.go }
  - { source: internal/cri/server/container_create.go, project: containerd }
notes:
  one-shim: On the node that we recorded, one helper process, called a shim, looks after both nginx and pause.
claims:
  one-shim:
    - { ledger: m24 }
  own-args:
    - { cell: steps/create-container.ts, whatIf: Set args, holds: /docker-entrypoint.sh nginx -v }
  args:
    - { source: internal/cri/opts/spec_opts.go, function: WithProcessArgs, project: containerd }
  args-replace:
    - { source: internal/cri/opts/spec_opts.go, function: WithProcessArgs, project: containerd }
  starts-nothing:
    - { ledger: m22 }
    - { source: internal/cri/server/container_create.go, function: criService.createContainer, project: containerd }
  config-error:
    - { recording: story/scenarios/run-as-nonroot.json, at: e0103, holds: [CreateContainerConfigError] }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.startContainer }
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.makeEnvironmentVariables }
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
  command-keeps:
    - { source: internal/cri/opts/spec_opts.go, function: WithProcessArgs, project: containerd }
  foreground:
    - { cell: steps/create-container.ts, holds: '/docker-entrypoint.sh nginx -g daemon off;' }
    - { source: cmd/containerd-shim-runc-v2/task/service.go, function: service.handleInitExit, project: containerd }
waived:
  said again:
    - By default, containerd puts
    - For nginx, that's a script
    - The kubelet's next request
    - So if an image stops
  direction:
    - Suppose that you write
    - On the node itself
    - Say you just
