# From an export, with only what scheduling needs. It has no
# env, command, args, images, annotations and the details of volumes.
# What you add here reaches your plugin.
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: system
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-1-107.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.large
    pool: system
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1a
  name: ip-10-20-1-107.eu-west-1.compute.internal
spec:
  taints:
    - effect: NoSchedule
      key: CriticalAddonsOnly
      value: "true"
status:
  allocatable:
    cpu: 1910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 7717519Ki
    pods: "58"
  capacity:
    cpu: 1910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 7717519Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: spot
    karpenter.sh/nodepool: spot
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-12-184.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: c6i.2xlarge
    pool: spot
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1a
  name: ip-10-20-12-184.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: spot
    karpenter.sh/nodepool: spot
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-15-205.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: c6i.2xlarge
    pool: spot
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1a
  name: ip-10-20-15-205.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: gpu
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-18-226.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: g5.12xlarge
    pool: gpu
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1a
  name: ip-10-20-18-226.eu-west-1.compute.internal
spec:
  taints:
    - effect: NoSchedule
      key: nvidia.com/gpu
      value: "true"
status:
  allocatable:
    cpu: 47910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 185220465Ki
    nvidia.com/gpu: "4"
    pods: "58"
  capacity:
    cpu: 47910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 185220465Ki
    nvidia.com/gpu: "4"
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: general
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-3-121.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.2xlarge
    pool: general
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1a
  name: ip-10-20-3-121.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: system
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-34-114.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.large
    pool: system
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1b
  name: ip-10-20-34-114.eu-west-1.compute.internal
spec:
  taints:
    - effect: NoSchedule
      key: CriticalAddonsOnly
      value: "true"
status:
  allocatable:
    cpu: 1910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 7717519Ki
    pods: "58"
  capacity:
    cpu: 1910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 7717519Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: general
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-36-128.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.2xlarge
    pool: general
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1b
  name: ip-10-20-36-128.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: general
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-39-149.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.2xlarge
    pool: general
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1b
  name: ip-10-20-39-149.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: general
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-42-170.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.2xlarge
    pool: general
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1b
  name: ip-10-20-42-170.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: spot
    karpenter.sh/nodepool: spot
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-45-191.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: c6i.2xlarge
    pool: spot
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1b
  name: ip-10-20-45-191.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: spot
    karpenter.sh/nodepool: spot
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-48-212.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: c6i.2xlarge
    pool: spot
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1b
  name: ip-10-20-48-212.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: gpu
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-51-233.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: g5.12xlarge
    pool: gpu
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1b
  name: ip-10-20-51-233.eu-west-1.compute.internal
spec:
  taints:
    - effect: NoSchedule
      key: nvidia.com/gpu
      value: "true"
status:
  allocatable:
    cpu: 47910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 185220465Ki
    nvidia.com/gpu: "4"
    pods: "58"
  capacity:
    cpu: 47910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 185220465Ki
    nvidia.com/gpu: "4"
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: general
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-6-142.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.2xlarge
    pool: general
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1a
  name: ip-10-20-6-142.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: general
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-69-135.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.2xlarge
    pool: general
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1c
  name: ip-10-20-69-135.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: general
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-72-156.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.2xlarge
    pool: general
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1c
  name: ip-10-20-72-156.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: general
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-75-177.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.2xlarge
    pool: general
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1c
  name: ip-10-20-75-177.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: spot
    karpenter.sh/nodepool: spot
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-78-198.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: c6i.2xlarge
    pool: spot
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1c
  name: ip-10-20-78-198.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: spot
    karpenter.sh/nodepool: spot
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-81-219.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: c6i.2xlarge
    pool: spot
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1c
  name: ip-10-20-81-219.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 15435039Ki
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: gpu
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-84-240.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: g5.12xlarge
    pool: gpu
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1c
  name: ip-10-20-84-240.eu-west-1.compute.internal
spec:
  taints:
    - effect: NoSchedule
      key: nvidia.com/gpu
      value: "true"
status:
  allocatable:
    cpu: 47910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 185220465Ki
    nvidia.com/gpu: "4"
    pods: "58"
  capacity:
    cpu: 47910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 185220465Ki
    nvidia.com/gpu: "4"
    pods: "58"
---
apiVersion: v1
kind: Node
metadata:
  creationTimestamp: "2026-12-29T04:02:53Z"
  labels:
    beta.kubernetes.io/arch: amd64
    beta.kubernetes.io/os: linux
    karpenter.sh/capacity-type: on-demand
    karpenter.sh/nodepool: general
    kubernetes.io/arch: amd64
    kubernetes.io/hostname: ip-10-20-9-163.eu-west-1.compute.internal
    kubernetes.io/os: linux
    node.kubernetes.io/instance-type: m6i.2xlarge
    pool: general
    topology.kubernetes.io/region: eu-west-1
    topology.kubernetes.io/zone: eu-west-1a
  name: ip-10-20-9-163.eu-west-1.compute.internal
spec: {}
status:
  allocatable:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
  capacity:
    cpu: 7910m
    ephemeral-storage: "76224326324"
    hugepages-2Mi: "0"
    memory: 30870077Ki
    pods: "58"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      worker-6f874c7866-4jjhd ip-10-20-15-205.eu-west-1.compute.internal 2026-12-29T04:03:17Z
      worker-6f874c7866-6fzxz ip-10-20-15-205.eu-west-1.compute.internal 2026-12-29T04:03:17Z
      worker-6f874c7866-6qhgm ip-10-20-12-184.eu-west-1.compute.internal 2026-12-29T04:03:17Z
      worker-6f874c7866-b8nfn ip-10-20-45-191.eu-west-1.compute.internal 2026-12-29T04:03:16Z
      worker-6f874c7866-j9cxx ip-10-20-48-212.eu-west-1.compute.internal 2026-12-29T04:03:17Z
      worker-6f874c7866-rp5hn ip-10-20-81-219.eu-west-1.compute.internal 2026-12-29T04:03:17Z
      worker-6f874c7866-w9szd ip-10-20-45-191.eu-west-1.compute.internal 2026-12-29T04:03:17Z
      worker-6f874c7866-xmrrw ip-10-20-81-219.eu-west-1.compute.internal 2026-12-29T04:03:16Z
      worker-6f874c7866-xv6tw ip-10-20-78-198.eu-west-1.compute.internal 2026-12-29T04:03:17Z
      worker-6f874c7866-xztv6 ip-10-20-45-191.eu-west-1.compute.internal 2026-12-29T04:03:18Z
  name: worker
  namespace: batch
spec:
  replicas: 10
  template:
    metadata:
      labels:
        app: worker
        app.kubernetes.io/name: worker
        pod-template-hash: 6f874c7866
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - preference:
                matchExpressions:
                  - key: karpenter.sh/capacity-type
                    operator: In
                    values:
                      - spot
              weight: 50
      containers:
        - name: worker
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: "1"
              memory: 1Gi
      preemptionPolicy: PreemptLowerPriority
      priority: -10
      priorityClassName: low
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:09Z"
  labels:
    app: kafka
    app.kubernetes.io/name: kafka
    apps.kubernetes.io/pod-index: "0"
    controller-revision-hash: kafka-8bd7ff6f5
    statefulset.kubernetes.io/pod-name: kafka-0
  name: kafka-0
  namespace: data
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: kafka
spec:
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: kafka
          topologyKey: kubernetes.io/hostname
  containers:
    - name: kafka
      resources:
        limits:
          memory: 8Gi
        requests:
          cpu: "2"
          memory: 8Gi
  nodeName: ip-10-20-3-121.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:09Z"
  labels:
    app: kafka
    app.kubernetes.io/name: kafka
    apps.kubernetes.io/pod-index: "1"
    controller-revision-hash: kafka-8bd7ff6f5
    statefulset.kubernetes.io/pod-name: kafka-1
  name: kafka-1
  namespace: data
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: kafka
spec:
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: kafka
          topologyKey: kubernetes.io/hostname
  containers:
    - name: kafka
      resources:
        limits:
          memory: 8Gi
        requests:
          cpu: "2"
          memory: 8Gi
  nodeName: ip-10-20-39-149.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:09Z"
  labels:
    app: kafka
    app.kubernetes.io/name: kafka
    apps.kubernetes.io/pod-index: "2"
    controller-revision-hash: kafka-8bd7ff6f5
    statefulset.kubernetes.io/pod-name: kafka-2
  name: kafka-2
  namespace: data
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: kafka
spec:
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: kafka
          topologyKey: kubernetes.io/hostname
  containers:
    - name: kafka
      resources:
        limits:
          memory: 8Gi
        requests:
          cpu: "2"
          memory: 8Gi
  nodeName: ip-10-20-69-135.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:09Z"
  labels:
    app: postgres
    app.kubernetes.io/name: postgres
    apps.kubernetes.io/pod-index: "0"
    controller-revision-hash: postgres-66c7ccffb7
    statefulset.kubernetes.io/pod-name: postgres-0
  name: postgres-0
  namespace: data
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: postgres
spec:
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: postgres
          topologyKey: kubernetes.io/hostname
  containers:
    - name: postgres
      resources:
        limits:
          memory: 12Gi
        requests:
          cpu: "2"
          memory: 12Gi
  nodeName: ip-10-20-9-163.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 100000
  priorityClassName: high
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:09Z"
  labels:
    app: postgres
    app.kubernetes.io/name: postgres
    apps.kubernetes.io/pod-index: "1"
    controller-revision-hash: postgres-66c7ccffb7
    statefulset.kubernetes.io/pod-name: postgres-1
  name: postgres-1
  namespace: data
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: postgres
spec:
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: postgres
          topologyKey: kubernetes.io/hostname
  containers:
    - name: postgres
      resources:
        limits:
          memory: 12Gi
        requests:
          cpu: "2"
          memory: 12Gi
  nodeName: ip-10-20-6-142.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 100000
  priorityClassName: high
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:08Z"
  labels:
    app: redis
    app.kubernetes.io/name: redis
    apps.kubernetes.io/pod-index: "0"
    controller-revision-hash: redis-69f5587779
    statefulset.kubernetes.io/pod-name: redis-0
  name: redis-0
  namespace: data
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: redis
spec:
  containers:
    - name: redis
      resources:
        limits:
          memory: 2Gi
        requests:
          cpu: 500m
          memory: 2Gi
  nodeName: ip-10-20-6-142.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:09Z"
  labels:
    app: redis
    app.kubernetes.io/name: redis
    apps.kubernetes.io/pod-index: "1"
    controller-revision-hash: redis-69f5587779
    statefulset.kubernetes.io/pod-name: redis-1
  name: redis-1
  namespace: data
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: redis
spec:
  containers:
    - name: redis
      resources:
        limits:
          memory: 2Gi
        requests:
          cpu: 500m
          memory: 2Gi
  nodeName: ip-10-20-45-191.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:09Z"
  labels:
    app: redis
    app.kubernetes.io/name: redis
    apps.kubernetes.io/pod-index: "2"
    controller-revision-hash: redis-69f5587779
    statefulset.kubernetes.io/pod-name: redis-2
  name: redis-2
  namespace: data
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: redis
spec:
  containers:
    - name: redis
      resources:
        limits:
          memory: 2Gi
        requests:
          cpu: 500m
          memory: 2Gi
  nodeName: ip-10-20-69-135.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      autoscaler-85dc445669-m4flb ip-10-20-34-114.eu-west-1.compute.internal 2026-12-29T04:03:10Z
      autoscaler-85dc445669-r7nt4 ip-10-20-1-107.eu-west-1.compute.internal 2026-12-29T04:03:10Z
  name: autoscaler
  namespace: kube-system
spec:
  replicas: 2
  template:
    metadata:
      labels:
        app: autoscaler
        app.kubernetes.io/name: autoscaler
        pod-template-hash: 85dc445669
    spec:
      containers:
        - name: autoscaler
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
      nodeSelector:
        pool: system
      preemptionPolicy: PreemptLowerPriority
      priority: 2000000000
      priorityClassName: system-cluster-critical
      schedulerName: default-scheduler
      tolerations:
        - key: CriticalAddonsOnly
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: cni
  namespace: kube-system
spec:
  template:
    metadata:
      labels:
        app: cni
        app.kubernetes.io/name: cni
        controller-revision-hash: 5c955f4bdc
        pod-template-generation: "1"
    spec:
      containers:
        - name: cni
          resources:
            limits:
              memory: 64Mi
            requests:
              cpu: 50m
              memory: 64Mi
      preemptionPolicy: PreemptLowerPriority
      priority: 2000001000
      priorityClassName: system-node-critical
      schedulerName: default-scheduler
      tolerations:
        - operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/disk-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/memory-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/pid-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/unschedulable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      coredns-86879bb775-5s4lt ip-10-20-34-114.eu-west-1.compute.internal 2026-12-29T04:03:09Z
      coredns-86879bb775-rgz4h ip-10-20-1-107.eu-west-1.compute.internal 2026-12-29T04:03:10Z
  name: coredns
  namespace: kube-system
spec:
  replicas: 2
  template:
    metadata:
      labels:
        app: coredns
        app.kubernetes.io/name: coredns
        pod-template-hash: 86879bb775
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: coredns
              topologyKey: kubernetes.io/hostname
      containers:
        - name: coredns
          resources:
            limits:
              memory: 70Mi
            requests:
              cpu: 100m
              memory: 70Mi
      nodeSelector:
        pool: system
      preemptionPolicy: PreemptLowerPriority
      priority: 2000000000
      priorityClassName: system-cluster-critical
      schedulerName: default-scheduler
      tolerations:
        - key: CriticalAddonsOnly
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: csi-node
  namespace: kube-system
spec:
  template:
    metadata:
      labels:
        app: csi-node
        app.kubernetes.io/name: csi-node
        controller-revision-hash: 5d474d77bf
        pod-template-generation: "1"
    spec:
      containers:
        - name: csi-node
          resources:
            limits:
              memory: 120Mi
            requests:
              cpu: 30m
              memory: 120Mi
      preemptionPolicy: PreemptLowerPriority
      priority: 2000001000
      priorityClassName: system-node-critical
      schedulerName: default-scheduler
      tolerations:
        - operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/disk-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/memory-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/pid-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/unschedulable
          operator: Exists
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: kube-proxy
  namespace: kube-system
spec:
  template:
    metadata:
      labels:
        app: kube-proxy
        app.kubernetes.io/name: kube-proxy
        controller-revision-hash: 9dbdcd779
        pod-template-generation: "1"
    spec:
      containers:
        - name: kube-proxy
          resources:
            limits:
              memory: 64Mi
            requests:
              cpu: 100m
              memory: 64Mi
      preemptionPolicy: PreemptLowerPriority
      priority: 2000001000
      priorityClassName: system-node-critical
      schedulerName: default-scheduler
      tolerations:
        - operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/disk-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/memory-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/pid-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/unschedulable
          operator: Exists
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: logs
  namespace: kube-system
spec:
  template:
    metadata:
      labels:
        app: logs
        app.kubernetes.io/name: logs
        controller-revision-hash: 85dbfdd98c
        pod-template-generation: "1"
    spec:
      containers:
        - name: logs
          resources:
            limits:
              memory: 200Mi
            requests:
              cpu: 100m
              memory: 200Mi
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/disk-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/memory-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/pid-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/unschedulable
          operator: Exists
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-exporter
  namespace: kube-system
spec:
  template:
    metadata:
      labels:
        app: node-exporter
        app.kubernetes.io/name: node-exporter
        controller-revision-hash: 76d847cdd5
        pod-template-generation: "1"
    spec:
      containers:
        - name: node-exporter
          resources:
            limits:
              memory: 64Mi
            requests:
              cpu: 50m
              memory: 64Mi
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/disk-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/memory-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/pid-pressure
          operator: Exists
        - effect: NoSchedule
          key: node.kubernetes.io/unschedulable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      infer-76594797cf-5tnn8 ip-10-20-18-226.eu-west-1.compute.internal 2026-12-29T04:03:18Z
      infer-76594797cf-h6bv2 ip-10-20-18-226.eu-west-1.compute.internal 2026-12-29T04:03:17Z
      infer-76594797cf-h8dvp ip-10-20-51-233.eu-west-1.compute.internal 2026-12-29T04:03:18Z
      infer-76594797cf-jzdjb ip-10-20-18-226.eu-west-1.compute.internal 2026-12-29T04:03:17Z
      infer-76594797cf-k8pbf ip-10-20-51-233.eu-west-1.compute.internal 2026-12-29T04:03:17Z
  name: infer
  namespace: ml
spec:
  replicas: 5
  template:
    metadata:
      labels:
        app: infer
        app.kubernetes.io/name: infer
        pod-template-hash: 76594797cf
    spec:
      containers:
        - name: infer
          resources:
            limits:
              memory: 16Gi
              nvidia.com/gpu: "1"
            requests:
              cpu: "4"
              memory: 16Gi
              nvidia.com/gpu: "1"
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - key: nvidia.com/gpu
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      train-867877bb79-f54b5 ip-10-20-84-240.eu-west-1.compute.internal 2026-12-29T04:03:17Z
  name: train
  namespace: ml
spec:
  replicas: 1
  template:
    metadata:
      labels:
        app: train
        app.kubernetes.io/name: train
        pod-template-hash: 867877bb79
    spec:
      containers:
        - name: train
          resources:
            limits:
              memory: 64Gi
              nvidia.com/gpu: "4"
            requests:
              cpu: "16"
              memory: 64Gi
              nvidia.com/gpu: "4"
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - key: nvidia.com/gpu
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      grafana-6bb6fcb6fb-tsml8 ip-10-20-78-198.eu-west-1.compute.internal 2026-12-29T04:03:16Z
  name: grafana
  namespace: obs
spec:
  replicas: 1
  template:
    metadata:
      labels:
        app: grafana
        app.kubernetes.io/name: grafana
        pod-template-hash: 6bb6fcb6fb
    spec:
      containers:
        - name: grafana
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 250m
              memory: 512Mi
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:08Z"
  labels:
    app: prometheus
    app.kubernetes.io/name: prometheus
    apps.kubernetes.io/pod-index: "0"
    controller-revision-hash: prometheus-66fd9b5f44
    statefulset.kubernetes.io/pod-name: prometheus-0
  name: prometheus-0
  namespace: obs
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: prometheus
spec:
  containers:
    - name: prometheus
      resources:
        limits:
          memory: 10Gi
        requests:
          cpu: "1"
          memory: 10Gi
  nodeName: ip-10-20-36-128.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: "2026-12-29T04:03:08Z"
  labels:
    app: prometheus
    app.kubernetes.io/name: prometheus
    apps.kubernetes.io/pod-index: "1"
    controller-revision-hash: prometheus-66fd9b5f44
    statefulset.kubernetes.io/pod-name: prometheus-1
  name: prometheus-1
  namespace: obs
  ownerReferences:
    - apiVersion: apps/v1
      controller: true
      kind: StatefulSet
      name: prometheus
spec:
  containers:
    - name: prometheus
      resources:
        limits:
          memory: 10Gi
        requests:
          cpu: "1"
          memory: 10Gi
  nodeName: ip-10-20-42-170.eu-west-1.compute.internal
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  schedulerName: default-scheduler
  tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
  volumes:
    - name: d
      persistentVolumeClaim: {}
status:
  phase: Running
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      auth-54467bf779-8t8t4 ip-10-20-9-163.eu-west-1.compute.internal 2026-12-29T04:03:15Z
      auth-54467bf779-nzfs8 ip-10-20-81-219.eu-west-1.compute.internal 2026-12-29T04:03:15Z
  name: auth
  namespace: shop
spec:
  replicas: 2
  template:
    metadata:
      labels:
        app: auth
        app.kubernetes.io/name: auth
        pod-template-hash: 54467bf779
    spec:
      containers:
        - name: auth
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 250m
              memory: 512Mi
      initContainers:
        - name: proxy
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 100m
              memory: 128Mi
          restartPolicy: Always
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      cache-warmer-f955cfdf6-6j66s ip-10-20-78-198.eu-west-1.compute.internal 2026-12-29T04:04:11Z
      cache-warmer-f955cfdf6-xqxjz ip-10-20-12-184.eu-west-1.compute.internal 2026-12-29T04:04:11Z
  name: cache-warmer
  namespace: shop
spec:
  replicas: 2
  template:
    metadata:
      labels:
        app: cache-warmer
        app.kubernetes.io/name: cache-warmer
        pod-template-hash: f955cfdf6
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: kafka
              namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: data
              topologyKey: topology.kubernetes.io/zone
      containers:
        - name: cache-warmer
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 200m
              memory: 256Mi
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      cart-5db87f5b8c-bhl9m ip-10-20-78-198.eu-west-1.compute.internal 2026-12-29T04:03:13Z
      cart-5db87f5b8c-hff5p ip-10-20-72-156.eu-west-1.compute.internal 2026-12-29T04:03:14Z
      cart-5db87f5b8c-nb2qk ip-10-20-9-163.eu-west-1.compute.internal 2026-12-29T04:03:13Z
      cart-5db87f5b8c-slhpt ip-10-20-39-149.eu-west-1.compute.internal 2026-12-29T04:03:13Z
  name: cart
  namespace: shop
spec:
  replicas: 4
  template:
    metadata:
      labels:
        app: cart
        app.kubernetes.io/name: cart
        pod-template-hash: 5db87f5b8c
    spec:
      containers:
        - name: cart
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 250m
              memory: 512Mi
      initContainers:
        - name: proxy
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 100m
              memory: 128Mi
          restartPolicy: Always
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      checkout-55bf4596d-4cl8g ip-10-20-6-142.eu-west-1.compute.internal 2026-12-29T04:03:13Z
      checkout-55bf4596d-5lvcl ip-10-20-75-177.eu-west-1.compute.internal 2026-12-29T04:03:14Z
      checkout-55bf4596d-9kfb8 ip-10-20-39-149.eu-west-1.compute.internal 2026-12-29T04:03:14Z
      checkout-55bf4596d-cxnj9 ip-10-20-48-212.eu-west-1.compute.internal 2026-12-29T04:03:13Z
      checkout-55bf4596d-dcrlx ip-10-20-69-135.eu-west-1.compute.internal 2026-12-29T04:03:12Z
      checkout-55bf4596d-s4znw ip-10-20-15-205.eu-west-1.compute.internal 2026-12-29T04:03:14Z
  name: checkout
  namespace: shop
spec:
  replicas: 6
  template:
    metadata:
      labels:
        app: checkout
        app.kubernetes.io/name: checkout
        pod-template-hash: 55bf4596d
    spec:
      containers:
        - name: checkout
          resources:
            limits:
              memory: 2Gi
            requests:
              cpu: "1"
              memory: 2Gi
      initContainers:
        - name: proxy
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 100m
              memory: 128Mi
          restartPolicy: Always
      preemptionPolicy: PreemptLowerPriority
      priority: 100000
      priorityClassName: high
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      frontend-7668659475-58zlb ip-10-20-15-205.eu-west-1.compute.internal 2026-12-29T04:03:12Z
      frontend-7668659475-5xt9s ip-10-20-78-198.eu-west-1.compute.internal 2026-12-29T04:03:13Z
      frontend-7668659475-ckcls ip-10-20-72-156.eu-west-1.compute.internal 2026-12-29T04:03:12Z
      frontend-7668659475-dnkkj ip-10-20-3-121.eu-west-1.compute.internal 2026-12-29T04:03:12Z
      frontend-7668659475-gp5wf ip-10-20-75-177.eu-west-1.compute.internal 2026-12-29T04:03:12Z
      frontend-7668659475-gttkz ip-10-20-48-212.eu-west-1.compute.internal 2026-12-29T04:03:12Z
      frontend-7668659475-hglch ip-10-20-81-219.eu-west-1.compute.internal 2026-12-29T04:03:13Z
      frontend-7668659475-lbr2h ip-10-20-12-184.eu-west-1.compute.internal 2026-12-29T04:03:13Z
      frontend-7668659475-prm5x ip-10-20-9-163.eu-west-1.compute.internal 2026-12-29T04:03:12Z
      frontend-7668659475-qmm7r ip-10-20-39-149.eu-west-1.compute.internal 2026-12-29T04:03:12Z
      frontend-7668659475-th5p2 ip-10-20-39-149.eu-west-1.compute.internal 2026-12-29T04:03:13Z
      frontend-7668659475-xgt24 ip-10-20-45-191.eu-west-1.compute.internal 2026-12-29T04:03:13Z
  name: frontend
  namespace: shop
spec:
  replicas: 12
  template:
    metadata:
      labels:
        app: frontend
        app.kubernetes.io/name: frontend
        pod-template-hash: "7668659475"
    spec:
      containers:
        - name: frontend
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
      initContainers:
        - name: proxy
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 100m
              memory: 128Mi
          restartPolicy: Always
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
      topologySpreadConstraints:
        - labelSelector:
            matchExpressions:
              - key: pod-template-hash
                operator: In
                values:
                  - "7668659475"
            matchLabels:
              app: frontend
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      ingress-6c75cbddd7-dbv22 ip-10-20-81-219.eu-west-1.compute.internal 2026-12-29T04:03:11Z
      ingress-6c75cbddd7-qg24s ip-10-20-12-184.eu-west-1.compute.internal 2026-12-29T04:03:11Z
      ingress-6c75cbddd7-zwgln ip-10-20-48-212.eu-west-1.compute.internal 2026-12-29T04:03:11Z
  name: ingress
  namespace: shop
spec:
  replicas: 3
  template:
    metadata:
      labels:
        app: ingress
        app.kubernetes.io/name: ingress
        pod-template-hash: 6c75cbddd7
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app: ingress
              topologyKey: kubernetes.io/hostname
      containers:
        - name: ingress
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 500m
              memory: 512Mi
      preemptionPolicy: PreemptLowerPriority
      priority: 100000
      priorityClassName: high
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      mail-66cf49fd44-lvm9r ip-10-20-78-198.eu-west-1.compute.internal 2026-12-29T04:03:14Z
      mail-66cf49fd44-mkldb ip-10-20-12-184.eu-west-1.compute.internal 2026-12-29T04:03:15Z
  name: mail
  namespace: shop
spec:
  replicas: 2
  template:
    metadata:
      labels:
        app: mail
        app.kubernetes.io/name: mail
        pod-template-hash: 66cf49fd44
    spec:
      containers:
        - name: mail
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 256Mi
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    one-pod/pods: |
      search-8574b96ddd-fscws ip-10-20-3-121.eu-west-1.compute.internal 2026-12-29T04:03:13Z
      search-8574b96ddd-ht776 ip-10-20-42-170.eu-west-1.compute.internal 2026-12-29T04:03:14Z
      search-8574b96ddd-z2dmt ip-10-20-72-156.eu-west-1.compute.internal 2026-12-29T04:03:14Z
  name: search
  namespace: shop
spec:
  replicas: 3
  template:
    metadata:
      labels:
        app: search
        app.kubernetes.io/name: search
        pod-template-hash: 8574b96ddd
    spec:
      containers:
        - name: search
          resources:
            limits:
              memory: 6Gi
            requests:
              cpu: "2"
              memory: 6Gi
      initContainers:
        - name: proxy
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 100m
              memory: 128Mi
          restartPolicy: Always
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      schedulerName: default-scheduler
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
