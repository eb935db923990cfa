claims:
  extender-range:
    - { source: staging/src/k8s.io/kube-scheduler/extender/v1/types.go, function: MaxExtenderPriority }
waived:
  direction:
    - The one-pod command runs
    - Replace MY_IP with
    - Use a test cluster
    - second-scheduler.yaml adds a second scheduler
  said again:
    - So one-pod divides
