claims:
  logs:
    - { claim: pleg/previous }
  non-root:
    - { recording: story/scenarios/run-as-nonroot.json, at: e0103, holds: [CreateContainerConfigError] }
    - { source: pkg/kubelet/kuberuntime/security_context_others.go, function: verifyRunAsNonRoot }
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.validateContainerLogStatus }
  two-folders:
    - { claim: crash/own-repair }
    - { source: pkg/volume/emptydir/empty_dir.go, function: emptyDir.setupDir }
  own-repair:
    - { source: src/core/ngx_file.c, function: ngx_create_paths, project: nginx }
    - { source: src/core/ngx_cycle.c, function: ngx_create_pidfile, project: nginx }
    - { cell: evidence/not-root.ts, holds: [/var/cache/nginx, Permission denied] }
  inside:
    - { source: staging/src/k8s.io/api/core/v1/types.go, function: PodStatus.PodIP }
    - { claim: cni-add/routes }
waived:
  direction: [It's half past four, The node has the image, Add this after, To fetch the welcome page, That's the end of Part 2]
