claims:
  slow-start:
    - { cell: first-breath/slow-start.ts, holds: ['1.8 s: ready, and the page works'] }
  loads:
    - { cell: steps/status-patch.ts, holds: ['From 1.8 s: Ready, no answer', 'From 4.8 s: Ready, answers'] }
  probed:
    - { cell: first-breath/probed.ts, holds: [1/1, 0/1] }
  no-probe:
    - { source: pkg/kubelet/prober/prober_manager.go, function: manager.UpdatePodStatus }
  every-ten:
    - { source: pkg/apis/core/v1/defaults.go, function: SetDefaults_Probe }
    - { source: pkg/kubelet/prober/worker.go, function: worker.doProbe }
  get-first:
    - { ledger: m12 }
    - { source: pkg/kubelet/status/status_manager.go, function: manager.syncPod }
  gates:
    - { source: pkg/kubelet/status/generate.go, function: GeneratePodReadyCondition }
    - { cell: first-breath/own-gate.ts, holds: [Ready False, ContainersReady True] }
  running:
    - { source: pkg/kubelet/kubelet_pods.go, function: getPhase }
    - { cell: first-breath/not-a-phase.ts, holds: [phase Running, Error] }
    - { source: pkg/kubelet/kubelet_pods.go, function: getPhase }
  five-writes:
    - { ledger: m27 }
  three-patches:
    - { ledger: m18 }
    - { recording: story/nginx.json, at: [e0060, e0152, e0279], holds: [ContainerCreating, PodReadyToStartContainers, Running, podIP] }
  guard:
    - { recording: api/writes.json, at: status-uid-other, holds: [422, field is immutable] }
    - { cell: first-breath/namesake.ts, holds: [422, field is immutable] }
  nothing:
    - { recording: story/nginx.json, at: e0279, holds: ['reason: null', 'message: null'] }
  last-request:
    - { ledger: m29 }
  home-page:
    - { cell: first-breath/home-page.ts, holds: ['Welcome to nginx!', 'GET / HTTP/1.1" 200'] }
waived:
  said again:
    - Two patches have reported progress
    - The third marks the container
    - It also sets the whole
    - Normally, a Service sends
    - In 1085 ms, your command
    - kubectl get pods says 1/1
    - The first 1 means
    - With a readiness probe, the kubelet
    - But the one in the picture
  direction:
    - They're still watching
    - In scripts, don't look
