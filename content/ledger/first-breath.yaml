claims:
  recap:
    - { claim: first-breath/starts }
    - { claim: first-breath/reports }
    - { claim: first-breath/real }
    - { claim: first-breath/only-stored }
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
  controllers:
    - { claim: story/controller }
    - { claim: coming-back/counts }
    - { claim: node-dies/unknown }
  node-knows:
    - { cell: cluster/report.ts, holds: [starts nginx, reports Running] }
    - { claim: story/reports }
  runc:
    - { claim: story/ordinary }
  starts:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.startContainer }
    - { claim: pleg/round }
  status:
    - { source: pkg/registry/core/pod/strategy.go, function: podStrategy.PrepareForCreate }
    - { claim: story/reports }
  disagree:
    - { cell: cluster/report.ts, whatIf: Never report, holds: [ContainerCreating, 'Welcome to nginx!'] }
  real:
    - { claim: pleg/back-off }
  only-stored:
    - { claim: story/only-stored }
waived:
  direction:
    - After four chapters
    - reason and restarts
    - Part 2 follows
    - That's all of
