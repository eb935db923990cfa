simulator:
  - kube-proxy/rules.ts
upstream:
  - { source: pkg/controller/deployment/rolling.go }
  - { source: pkg/proxy/topology.go }
  - { source: pkg/proxy/runner/bounded_frequency_runner.go }
notes:
  measured: We restarted two nginx Pods on a real cluster, with about 20 requests a second, and ran each experiment twice. Plain nginx lost 10 of 536 requests, and then 12 of 548. With a readiness probe, it lost 11 of 578 and 5 of 388. With a preStop sleep of five seconds as well, it lost none of 532 and none of 579.
  measured-order: In the first run, an old Pod got its stop signal 15 ms after we saw it deleted, and its port was closed after 0.3 seconds. Its rule stayed for 1.1 seconds. That machine was busy, so its Pods stopped more slowly than the book’s.
claims:
  program:
    - { cell: steps/rollout.ts, holds: Lost requests }
  the-run:
    - { cell: steps/rollout.ts, holds: 'Lost requests: 4' }
  the-way:
    - { source: pkg/proxy/topology.go, function: CategorizeEndpoints }
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.writeServiceToEndpointRules }
  surge:
    - { source: pkg/controller/deployment/rolling.go, function: DeploymentController.rolloutRolling }
    - { source: pkg/controller/deployment/rolling.go, function: DeploymentController.reconcileOldReplicaSets }
  probe-no-help:
    - { recording: life/rollout-probe.json, at: runs.0.requests, holds: "lost: 11" }
  race:
    - { recording: life/rollout-plain.json, at: [a59, a60, a62, a65, a78], holds: [SIGQUIT, terminating, port closed] }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.killContainer }
    - { source: staging/src/k8s.io/endpointslice/utils.go, function: podToEndpoint }
  rules-pick:
    - { recording: life/rollout-plain.json, at: [a65, a66, a76, a78], holds: [port closed, refused] }
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.writeServiceToEndpointRules }
  min-sync:
    - { source: pkg/proxy/apis/config/v1alpha1/defaults.go, function: SetDefaults_KubeProxyConfiguration }
    - { source: pkg/proxy/runner/bounded_frequency_runner.go, function: BoundedFrequencyRunner.Loop }
  bad-timing:
    - { recording: life/rollout-plain.json, at: [a56, a59, a78], holds: ["14951", "15029", "16090"] }
    - { source: pkg/proxy/runner/bounded_frequency_runner.go, function: BoundedFrequencyRunner.Loop }
    - { source: pkg/controller/deployment/rolling.go, function: DeploymentController.reconcileOldReplicaSets }
  four-lost:
    - { cell: steps/rollout.ts, holds: 'Lost requests: 4' }
  pre-stop:
    - { cell: steps/rollout.ts, whatIf: Add a preStop sleep, holds: 'Lost requests: 0' }
    - { recording: life/rollout-prestop.json, at: runs.0.requests, holds: "lost: 0" }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.killContainer }
  too-early:
    - { ledger: c44 }
    - { source: pkg/controller/deployment/rolling.go, function: DeploymentController.reconcileOldReplicaSets }
  late-pre-stop:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.killContainer }
    - { cell: evidence/late-pre-stop.ts, holds: ["First: loses requests", "Second: no loss"] }
  stuck:
    - { source: pkg/controller/deployment/progress.go, function: DeploymentController.syncRolloutStatus }
    - { source: pkg/apis/apps/v1/defaults.go, function: SetDefaults_Deployment }
    - { cell: life/stuck-rollout.ts, holds: [exceeded its progress deadline, Running] }
  grace:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.killContainer }
    - { source: pkg/apis/core/v1/defaults.go, function: SetDefaults_PodSpec }
  open-connections:
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.writeServiceToEndpointRules }
    - { source: pkg/proxy/conntrack/cleanup.go, function: CleanStaleEntries }
  measured:
    - { recording: life/rollout-plain.json, at: runs.0.requests, holds: ["sent: 536", "lost: 10"] }
    - { recording: life/rollout-plain.json, at: runs.1.requests, holds: ["sent: 548", "lost: 12"] }
    - { recording: life/rollout-probe.json, at: runs.0.requests, holds: ["sent: 578", "lost: 11"] }
    - { recording: life/rollout-probe.json, at: runs.1.requests, holds: ["sent: 388", "lost: 5"] }
    - { recording: life/rollout-prestop.json, at: runs.0.requests, holds: ["sent: 532", "lost: 0"] }
    - { recording: life/rollout-prestop.json, at: runs.1.requests, holds: ["sent: 579", "lost: 0"] }
  measured-order:
    - { recording: life/rollout-plain.json, at: [a59, a60, a65, a78], holds: ["15029", "15044", "15316", "16090"] }
waived:
  direction:
    - Next to the image, add
  guess:
    - There's always a Pod running
