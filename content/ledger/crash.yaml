claims:
  logs:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.doBackOff }
    - { claim: pleg/previous }
  non-root:
    - { recording: story/scenarios/run-as-nonroot.json, at: e0103, holds: [CreateContainerConfigError] }
    - { source: pkg/kubelet/kuberuntime/security_context_others.go, function: verifyRunAsNonRoot }
  two-folders:
    - { claim: crash/own-repair }
    - { source: pkg/volume/emptydir/empty_dir.go, function: emptyDir.setupDir }
  own-repair:
    - { source: src/core/ngx_file.c, function: ngx_create_paths, project: nginx }
    - { source: src/core/ngx_cycle.c, function: ngx_create_pidfile, project: nginx }
    - { cell: node/read-only.ts, holds: [/run/nginx.pid] }
  inside:
    - { claim: cni-add/routes }
    - { claim: first-request/node-port }
waived:
  direction: [It's half past four, The node has the image, Add this after, To fetch the welcome page, That's the end of Part 2]
