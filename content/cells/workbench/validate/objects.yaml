# The program sends these objects, one after the other.
# Paste your own, of any kind, up to 500.
apiVersion: v1
kind: Pod
metadata: { name: plain, labels: { app: web } }
spec: { containers: [{ name: web, image: nginx }] }
---
apiVersion: v1
kind: Pod
metadata: { name: two-containers, labels: { app: web } }
spec:
  containers:
  - { name: web, image: nginx:latest }
  - name: cache
    image: redis:7
    securityContext: { privileged: true }
---
apiVersion: v1
kind: Pod
metadata: { name: init-container, labels: { app: web } }
spec:
  containers: [{ name: web, image: nginx:1.30 }]
  initContainers:
  - name: setup
    image: busybox
    securityContext: { privileged: true }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: agent, labels: { app: agent } }
spec:
  replicas: 1
  selector: { matchLabels: { app: agent } }
  template:
    metadata: { labels: { app: agent } }
    spec:
      containers:
      - name: agent
        image: nginx:1.30
        securityContext: { privileged: true }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop, labels: { app: shop } }
spec:
  replicas: 2
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
      - name: shop
        image: nginx:1.29
---
# The same object again is an update.
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop, labels: { app: shop } }
spec:
  replicas: 6
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
      - name: shop
        image: nginx:1.30
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec:
  type: NodePort
  selector: { app: shop }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: digest, labels: { app: pay, team: shop } }
spec:
  containers:
  - name: pay
    image: nginx@sha256:9350872d712a127c494d7dc35e46b0bc9e62e288239708e581dfc3a1400154a4
    resources: { limits: { cpu: 500m, memory: 256Mi } }
    securityContext: { privileged: false }
---
apiVersion: v1
kind: Pod
metadata: { name: other-registry, labels: { app: api } }
spec: { containers: [{ name: api, image: ci.test:5000/api }] }
---
apiVersion: v1
kind: Pod
metadata: { name: no-labels }
spec:
  containers:
  - name: shell
    image: busybox:1.37
    command: [sleep, infinity]
---
apiVersion: v1
kind: Pod
metadata:
  { name: cni, namespace: kube-system, labels: { app: cni } }
spec:
  hostNetwork: true
  initContainers:
  - name: install
    image: busybox:1.37
    securityContext: { privileged: true }
  containers:
  - name: cni
    image: example.com/cni:2
    securityContext: { privileged: true }
---
apiVersion: v1
kind: Pod
metadata: { name: has-sidecar, labels: { app: web } }
spec:
  containers:
  - { name: web, image: nginx:1.30 }
  - name: log
    image: busybox:1.37
    command: [sleep, infinity]
