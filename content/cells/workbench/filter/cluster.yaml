# The busy day's nodes and apps. Edit them, or paste or drop
# the output of: kubectl get nodes,pods -A -o yaml
apiVersion: v1
kind: Node
metadata:
  name: node-1
  labels:
    topology.kubernetes.io/zone: zone-a
    disk: ssd
    price: "5"
status:
  allocatable: { cpu: 8, memory: 32Gi }
---
apiVersion: v1
kind: Node
metadata:
  name: node-2
  labels:
    topology.kubernetes.io/zone: zone-a
    disk: hdd
    price: "8"
status:
  allocatable: { cpu: 4, memory: 16Gi }
---
apiVersion: v1
kind: Node
metadata:
  name: node-3
  labels:
    topology.kubernetes.io/zone: zone-b
    disk: hdd
    price: "2"
status:
  allocatable: { cpu: 6, memory: 24Gi }
---
apiVersion: v1
kind: Node
metadata:
  name: node-4
  labels:
    topology.kubernetes.io/zone: zone-b
    disk: ssd
    price: "3"
status:
  allocatable: { cpu: 6, memory: 24Gi }
---
apiVersion: v1
kind: Node
metadata:
  name: node-5
  labels:
    topology.kubernetes.io/zone: zone-c
    disk: hdd
    price: "4"
status:
  allocatable: { cpu: 8, memory: 32Gi }
---
apiVersion: v1
kind: Node
metadata:
  name: node-6
  labels:
    topology.kubernetes.io/zone: zone-c
    disk: ssd
    price: "9"
status:
  allocatable: { cpu: 4, memory: 16Gi }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 10
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: web
          image: nginx
          resources:
            requests: { cpu: 500m, memory: 2Gi }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: api }
spec:
  replicas: 5
  selector:
    matchLabels: { app: api }
  template:
    metadata:
      labels: { app: api }
    spec:
      containers:
        - name: api
          image: nginx
          resources:
            requests: { cpu: 1, memory: 4Gi }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 3
  selector:
    matchLabels: { app: db }
  template:
    metadata:
      labels: { app: db }
    spec:
      containers:
        - name: db
          image: nginx
          resources:
            requests: { cpu: 1500m, memory: 6Gi }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ml }
spec:
  replicas: 2
  selector:
    matchLabels: { app: ml }
  template:
    metadata:
      labels: { app: ml }
    spec:
      containers:
        - name: ml
          image: nginx
          resources:
            requests: { cpu: 6, memory: 12Gi }
