claims:
  reports:
    - { claim: story/reports }
    - { claim: pleg/new-container }
  whole-run:
    - { cell: cluster/report.ts, holds: ['Welcome to nginx!'] }
  five-files:
    - { claim: first-breath/whole-run }
  whole-story:
    - { claim: story/no-orders }
    - { claim: first-breath/whole-run }
  starts:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.startContainer }
    - { claim: pleg/round }
  status:
    - { source: pkg/registry/core/pod/strategy.go, function: podStrategy.PrepareForCreate }
    - { claim: story/reports }
  disagree:
    - { cell: cluster/report.ts, whatIf: Never report, holds: [ContainerCreating, 'Welcome to nginx!'] }
  real:
    - { claim: pleg/liveness }
    - { claim: pleg/back-off }
  only-stored:
    - { claim: story/only-stored }
