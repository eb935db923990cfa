# What's in the cluster for every case.
always:
  - &namespace { apiVersion: v1, kind: Namespace, metadata: { name: team-a } }
  - { <<: *namespace, metadata: { name: empty } }
  - { <<: *namespace, metadata: { name: quota } }
  - { <<: *namespace, metadata: { name: limited } }
  - {
      <<: *namespace,
      metadata: { name: restricted, labels: { pod-security.kubernetes.io/enforce: restricted } },
    }
  - { <<: *namespace, metadata: { name: warned, labels: { pod-security.kubernetes.io/warn: restricted } } }
  - &account { apiVersion: v1, kind: ServiceAccount, metadata: { name: default } }
  - { <<: *account, metadata: { name: default, namespace: team-a } }
  - { <<: *account, metadata: { name: default, namespace: quota } }
  - { <<: *account, metadata: { name: default, namespace: limited } }
  - { <<: *account, metadata: { name: default, namespace: restricted } }
  - { <<: *account, metadata: { name: default, namespace: warned } }
  - apiVersion: v1
    kind: ResourceQuota
    metadata: { name: small, namespace: quota }
    spec: { hard: &hard { pods: "1", requests.cpu: "1" } }
    status: { hard: *hard, used: { pods: "0", requests.cpu: "0" } }
  - apiVersion: v1
    kind: LimitRange
    metadata: { name: limits, namespace: limited }
    spec:
      {
        limits:
          [
            {
              type: Container,
              max: { cpu: "1" },
              default: { cpu: 500m, memory: 128Mi },
              defaultRequest: { cpu: 100m },
            },
          ],
      }
  - &role {
      apiVersion: rbac.authorization.k8s.io/v1,
      kind: Role,
      metadata: { name: read, namespace: team-a },
      rules: [{ apiGroups: [""], resources: [pods, pods/log], verbs: [get, list, watch] }],
    }
  - {
      <<: *role,
      metadata: { name: ci, namespace: team-a },
      rules: [{ apiGroups: [""], resources: [pods], verbs: [create, get, delete] }],
    }
  - &binding {
      apiVersion: rbac.authorization.k8s.io/v1,
      kind: RoleBinding,
      metadata: { name: jane, namespace: team-a },
      roleRef: { kind: Role, name: read },
      subjects: [{ kind: User, name: jane }],
    }
  - {
      <<: *binding,
      metadata: { name: ci, namespace: team-a },
      roleRef: { kind: Role, name: ci },
      subjects: [{ kind: User, name: ci }],
    }
  - apiVersion: v1
    kind: Node
    metadata:
      { name: node-1, labels: { kubernetes.io/hostname: node-1, node-role.kubernetes.io/control-plane: "" } }
    spec: { podCIDR: 10.244.0.0/24 }
    status:
      capacity: &capacity { cpu: "4", memory: 8Gi, pods: "110", ephemeral-storage: 100Gi, hugepages-2Mi: "0" }
      allocatable: *capacity
      addresses: [{ type: InternalIP, address: 172.18.0.2 }, { type: Hostname, address: node-1 }]
      daemonEndpoints: { kubeletEndpoint: { Port: 10250 } }
      conditions:
        [
          {
            type: Ready,
            status: "True",
            reason: KubeletReady,
            message: ready,
            lastHeartbeatTime: 1 min ago,
            lastTransitionTime: 90 min ago,
          },
        ]
      nodeInfo: { kubeletVersion: v1.36.4, osImage: Debian, operatingSystem: linux, architecture: amd64 }
  - { apiVersion: v1, kind: Node, metadata: { name: node-2 }, spec: { unschedulable: true } }

# What a case can ask for. Those from `pending` to `gated` are all the Pod nginx.
objects:
  pending: &pod
    apiVersion: v1
    kind: Pod
    metadata: { name: nginx, labels: { run: nginx } }
    spec: { containers: [&nginx { name: nginx, image: nginx }] }
  unschedulable:
    <<: *pod
    status:
      {
        conditions:
          [{ type: PodScheduled, status: "False", reason: Unschedulable, message: 0/2 nodes are available. }],
      }
  creating: &bound
    <<: *pod
    spec: &spec { nodeName: node-1, containers: [*nginx] }
    status:
      startTime: 20 min ago
      conditions: [{ type: Ready, status: "False", reason: ContainersNotReady }]
      containerStatuses: [{ <<: *nginx, state: { waiting: { reason: ContainerCreating } } }]
  running: &running
    <<: *bound
    status: &runs
      phase: Running
      startTime: 20 min ago
      hostIP: 172.18.0.2
      podIP: 10.244.0.2
      conditions: [{ type: Initialized, status: "True" }, { type: Ready, status: "True" }]
      containerStatuses:
        [
          &ready {
            <<: *nginx,
            ready: true,
            containerID: "containerd://1",
            state: { running: { startedAt: 19 min ago } },
          },
        ]
  crashing:
    <<: *bound
    status:
      <<: *runs
      conditions: [{ type: Ready, status: "False" }]
      containerStatuses:
        - <<: *nginx
          restartCount: 4
          state: { waiting: { reason: CrashLoopBackOff, message: back-off 1m20s } }
          lastState:
            {
              terminated:
                {
                  exitCode: 137,
                  signal: 9,
                  reason: OOMKilled,
                  message: "no\nmemory",
                  startedAt: 13 min ago,
                  finishedAt: 12 min ago,
                },
            }
  completed:
    <<: *bound
    status:
      {
        phase: Succeeded,
        containerStatuses: [{ <<: *nginx, state: { terminated: { exitCode: 0, reason: Completed } } }],
      }
  failed:
    <<: *bound
    status:
      {
        phase: Failed,
        containerStatuses:
          [{ <<: *nginx, state: { terminated: { exitCode: 3, reason: Error, message: Oh no } } }],
      }
  evicted: { <<: *bound, status: { phase: Failed, reason: Evicted, message: The node was low on memory. } }
  held: { <<: *running, metadata: { name: nginx, finalizers: [example.com/hold] } }
  applied:
    <<: *pod
    metadata:
      name: nginx
      labels: { app: web, old: label }
      annotations:
        kubectl.kubernetes.io/last-applied-configuration: |
          {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"web","old":"label"},"name":"nginx","namespace":"default"},"spec":{"containers":[{"image":"nginx","name":"nginx"}]}}
  two:
    <<: *running
    spec:
      {
        <<: *spec,
        initContainers: [{ name: setup, image: busybox }],
        containers: [*nginx, { name: helper, image: busybox }],
      }
    status:
      <<: *runs
      initContainerStatuses:
        [{ name: setup, image: busybox, state: { terminated: { exitCode: 0, reason: Completed } } }]
      containerStatuses: [*ready, { <<: *ready, name: helper }]
  rich:
    <<: *running
    metadata:
      name: nginx
      annotations: { kubectl.kubernetes.io/default-container: proxy, note: "two\nlines", empty: "" }
      ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: "1", controller: true }]
    spec:
      <<: *spec
      nodeSelector: { disk: ssd, zone: a }
      readinessGates: [{ conditionType: example.com/ok }]
      securityContext: { seccompProfile: { type: Localhost, localhostProfile: a.json } }
      tolerations: [{ operator: Exists }, { key: a, value: b, effect: NoSchedule }]
      topologySpreadConstraints:
        [
          {
            maxSkew: 1,
            topologyKey: zone,
            whenUnsatisfiable: DoNotSchedule,
            labelSelector: { matchLabels: { a: b } },
          },
        ]
      initContainers:
        [{ name: sidecar, image: envoy, restartPolicy: Always, startupProbe: { grpc: { port: 9000 } } }]
      containers:
        - <<: *nginx
          command: [sh, -c]
          args: ["echo a\necho b"]
          ports: [{ name: http, containerPort: 80 }, { containerPort: 53, hostPort: 53, protocol: UDP }]
          resources:
            { requests: { cpu: "0.25", memory: 64Mi }, limits: { memory: 1Gi, example.com/gpu: "1" } }
          livenessProbe: { httpGet: { path: /healthz, port: http, scheme: HTTPS } }
          readinessProbe: { exec: { command: [cat, /tmp/ok] } }
          envFrom:
            [{ prefix: A_, configMapRef: { name: settings } }, { secretRef: { name: login, optional: true } }]
          env:
            - { name: NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: MEMORY, valueFrom: { resourceFieldRef: { resource: limits.memory, divisor: 1Mi } } }
            - { name: KEY, valueFrom: { secretKeyRef: { name: login, key: user } } }
          volumeMounts:
            [{ name: tmp, mountPath: /tmp, subPath: a }, { name: host, mountPath: /host, readOnly: true }]
        - { name: proxy, image: envoy, livenessProbe: { tcpSocket: { port: 81 } } }
      volumes:
        - { name: tmp, emptyDir: { medium: Memory, sizeLimit: 1Mi } }
        - { name: host, hostPath: { path: /var } }
        - { name: claim, persistentVolumeClaim: { claimName: data } }
        - { name: nfs, nfs: { server: nas, path: /a } }
        - { name: info, downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] } }
        - { name: image, image: { reference: nginx } }
        - { name: csi, csi: { driver: example.com, volumeAttributes: { a: b } } }
  initializing:
    <<: *bound
    spec:
      {
        <<: *spec,
        initContainers:
          [{ name: setup, image: busybox, command: ["false"], resources: { requests: { cpu: 1500m } } }],
      }
    status:
      initContainerStatuses:
        - {
            name: setup,
            image: busybox,
            restartCount: 2,
            state: { terminated: { exitCode: 1 } },
            lastState: { terminated: { exitCode: 1, reason: Error } },
          }
      containerStatuses: [{ <<: *nginx, state: { waiting: { reason: PodInitializing } } }]
  nominated:
    <<: *pod
    metadata:
      {
        name: nginx,
        labels: { b: "", a.b/c: d },
        annotations:
          {
            long: "one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty twenty-one",
          },
      }
    spec:
      priorityClassName: system-node-critical
      hostNetwork: true
      automountServiceAccountToken: false
      resources: { limits: { cpu: "2" } }
      containers:
        - <<: *nginx
          ports: [{ containerPort: 80 }]
          env:
            [
              { name: TEXT, value: "a\nb" },
              { name: EMPTY },
              { name: IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } },
              { name: CPU, valueFrom: { resourceFieldRef: { resource: limits.cpu } } },
              { name: COLOR, valueFrom: { configMapKeyRef: { name: settings, key: color, optional: true } } },
            ]
          volumeDevices: [{ name: block, devicePath: /dev/a }]
          securityContext: { seccompProfile: { type: RuntimeDefault } }
          startupProbe: { httpGet: { port: 80, host: a, path: "x?y=1" }, failureThreshold: 30 }
      volumes:
        - { name: block, persistentVolumeClaim: { claimName: a, readOnly: true } }
        - { name: secret, secret: { secretName: login, optional: true } }
        - { name: map, configMap: { name: settings } }
        - {
            name: all,
            projected:
              {
                sources:
                  [{ secret: { name: login } }, { serviceAccountToken: { path: t, expirationSeconds: 600 } }],
              },
          }
        - {
            name: scratch,
            ephemeral:
              {
                volumeClaimTemplate:
                  { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } },
              },
          }
        - { name: host, hostPath: { path: /a, type: Directory } }
    status: { nominatedNodeName: node-1, podIPs: [{ ip: 10.244.0.2 }, { ip: "fd00::2" }], podIP: 10.244.0.2 }
  mirror:
    <<: *running
    metadata:
      name: nginx
      labels: { app: web }
      annotations:
        kubernetes.io/config.mirror: 0123abcd
        note: "a\tb \e[1m\r ééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééééé"
    spec:
      <<: *spec
      automountServiceAccountToken: false
      containers:
        - <<: *nginx
          securityContext: { seccompProfile: { type: Localhost, localhostProfile: a.json } }
          livenessProbe: { httpGet: { port: 80, host: "::1", path: "/a b/(c)*!;d=é" } }
          env:
            - { name: APP, valueFrom: { fieldRef: { fieldPath: "metadata.labels['app']" } } }
            - { name: UID, valueFrom: { fieldRef: { fieldPath: metadata.uid } } }
            - { name: SPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
      volumes:
        - { name: none, emptyDir: { sizeLimit: "0" } }
        - name: scratch
          ephemeral:
            volumeClaimTemplate:
              metadata: { labels: { a: b, c: d }, annotations: { e: f, g: h } }
              spec:
                accessModes: [ReadWriteOnce]
                resources: { requests: { storage: 1Gi } }
                dataSource: { kind: PersistentVolumeClaim, name: data }
        - { name: git, gitRepo: { repository: a } }
        - { name: aws, awsElasticBlockStore: { volumeID: a } }
        - { name: gce, gcePersistentDisk: { pdName: a } }
        - { name: iscsi, iscsi: { targetPortal: a, iqn: "iqn.2001-04.com.example:a", lun: 0 } }
        - { name: fc, fc: { targetWWNs: [a, b], lun: 1 } }
  misled:
    <<: *running
    metadata: { name: nginx, annotations: { kubectl.kubernetes.io/default-container: nope } }
  gated: { <<: *pod, spec: { schedulingGates: [{ name: a }, { name: b }], containers: [*nginx] } }
  others:
    - { <<: *running, metadata: { name: web, labels: { app: web, env: prod } } }
    - { <<: *pod, metadata: { name: waiting, labels: { app: waiting, env: dev } } }
    - { <<: *running, metadata: { name: api, namespace: team-a, labels: { app: api } } }
  deployment:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web }
      spec:
        {
          replicas: 2,
          selector: { matchLabels: &web { app: web } },
          template: { metadata: { labels: *web }, spec: { containers: [*nginx] } },
        }
    - { <<: *running, metadata: { name: web-1, labels: *web } }
    - { <<: *bound, metadata: { name: web-2, labels: *web } }
  service:
    {
      apiVersion: v1,
      kind: Service,
      metadata: { name: nginx },
      spec: { type: NodePort, selector: { run: nginx }, ports: [{ port: 80 }] },
    }
  endpoints:
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: { name: nginx-2, labels: { kubernetes.io/service-name: nginx } }
    addressType: IPv4
    ports: [{ port: 80 }]
    endpoints:
      - { addresses: [10.244.0.2] }
      - { addresses: [10.244.0.3] }
      - { addresses: [10.244.0.4] }
      - { addresses: [10.244.0.5], conditions: { ready: false } }
  settings:
    - { apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { color: blue, text: "a\nb\n" } }
    - { apiVersion: v1, kind: Secret, metadata: { name: login }, stringData: { user: jane } }
  events:
    - &event {
        apiVersion: v1,
        kind: Event,
        metadata: { name: nginx.1 },
        involvedObject: { apiVersion: v1, kind: Pod, namespace: default, name: nginx },
        type: Normal,
        reason: Pulled,
        message: Pulled the image,
        source: { component: kubelet, host: node-1 },
        count: 1,
        firstTimestamp: 14 min ago,
        lastTimestamp: 14 min ago,
      }
    - {
        <<: *event,
        metadata: { name: nginx.2 },
        type: Warning,
        reason: BackOff,
        message: "Back-off\nagain ",
        count: 7,
        lastTimestamp: 11 min ago,
        involvedObject: { kind: Pod, namespace: default, name: nginx, fieldPath: "spec.containers{nginx}" },
      }
    - {
        apiVersion: v1,
        kind: Event,
        metadata: { name: nginx.3 },
        involvedObject: { kind: Pod, namespace: default, name: nginx },
        type: Normal,
        reason: Scheduled,
        action: Binding,
        eventTime: "25 min ago, exactly",
        reportingComponent: default-scheduler,
        reportingInstance: one,
        series: { count: 3, lastObservedTime: "16 min ago, exactly" },
      }
    - {
        <<: *event,
        metadata: { name: node-1.1 },
        involvedObject: { kind: Node, name: node-1, uid: node-1 },
        reason: Starting,
        firstTimestamp: 200 min ago,
        lastTimestamp: 200 min ago,
      }
  rolledOut:
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        { name: shop, labels: &shop { app: shop }, annotations: { deployment.kubernetes.io/revision: "2" } }
      spec:
        replicas: 1
        selector: &shops { matchLabels: *shop }
        template: &template
          metadata: { labels: *shop }
          spec: &shopping
            containers:
              [
                {
                  name: app,
                  image: "nginx:1.29",
                  ports: [{ containerPort: 80 }],
                  env: [{ name: A, value: "1" }],
                },
              ]
      status:
        observedGeneration: 1
        replicas: 1
        updatedReplicas: 1
        readyReplicas: 1
        availableReplicas: 1
        conditions: [{ type: Available, status: "True", reason: MinimumReplicasAvailable }]
    - apiVersion: apps/v1
      kind: ReplicaSet
      metadata: &revision
        name: shop-old
        labels: &old { app: shop, pod-template-hash: old }
        annotations: { deployment.kubernetes.io/revision: "1", kubernetes.io/change-cause: first }
        ownerReferences:
          [{ apiVersion: apps/v1, kind: Deployment, name: shop, uid: uid of Deployment, controller: true }]
      spec:
        replicas: 0
        selector: { matchLabels: *old }
        template: { metadata: { labels: *old }, spec: { containers: [{ name: app, image: "nginx:1.28" }] } }
    - apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        <<: *revision
        name: shop-new
        labels: &new { app: shop, pod-template-hash: new }
        annotations: { deployment.kubernetes.io/revision: "2" }
      spec: { selector: { matchLabels: *new }, template: { metadata: { labels: *new }, spec: *shopping } }
    - <<: *running
      metadata:
        name: shop-new-1
        labels: *new
        ownerReferences:
          [
            {
              apiVersion: apps/v1,
              kind: ReplicaSet,
              name: shop-new,
              uid: uid of ReplicaSet,
              controller: true,
            },
          ]
  workloads:
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
        selector: *shops
        template: *template
        volumeClaimTemplates:
          - {
              metadata: { name: data },
              spec: &claim { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } },
            }
      status: { observedGeneration: 1, replicas: 1, readyReplicas: 1, updatedReplicas: 1 }
    - apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: agent }
      spec: { selector: *shops, template: *template }
      status: { observedGeneration: 1 }
    - apiVersion: batch/v1
      kind: Job
      metadata: { name: once }
      spec: &job { template: { spec: { restartPolicy: Never, containers: [*nginx] } } }
    - {
        apiVersion: batch/v1,
        kind: CronJob,
        metadata: { name: nightly },
        spec: { schedule: "0 3 * * *", jobTemplate: { spec: *job } },
      }
  misc:
    - { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: *claim }
    - apiVersion: v1
      kind: PersistentVolume
      metadata: { name: disk }
      spec: { accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, hostPath: { path: /disk } }
    - {
        apiVersion: storage.k8s.io/v1,
        kind: StorageClass,
        metadata: { name: fast },
        provisioner: example.com/fast,
      }
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: shop }
      spec:
        tls: [{ hosts: [shop.example], secretName: tls }]
        rules:
          - host: shop.example
            http:
              {
                paths:
                  [
                    {
                      path: /,
                      pathType: Prefix,
                      backend: { service: { name: nginx, port: { number: 80 } } },
                    },
                  ],
              }
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: shop }
      spec: { podSelector: *shops, ingress: [{ from: [{ podSelector: {} }], ports: [{ port: 80 }] }] }
    - {
        apiVersion: policy/v1,
        kind: PodDisruptionBudget,
        metadata: { name: shop },
        spec: { minAvailable: 1, selector: *shops },
      }
    - apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: shop }
      spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop } }
    - apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata: { name: nginx-1, labels: { kubernetes.io/service-name: nginx } }
      addressType: IPv4
      ports: [{ port: 80 }]
      endpoints:
        [{ addresses: [10.244.0.2], conditions: { ready: true }, targetRef: { kind: Pod, name: nginx } }]
  rare:
    - apiVersion: certificates.k8s.io/v1
      kind: CertificateSigningRequest
      metadata: { name: jane }
      spec:
        signerName: example.com/a
        expirationSeconds: 86400
        usages: [client auth]
        request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQlREQ0I4d0lCQURBNE1RMHdDd1lEVlFRRERBUnFZVzVsTVF3d0NnWURWUVFLREFOa1pYWXhEREFLQmdOVgpCQW9NQTI5d2N6RUxNQWtHQTFVRUJoTUNWVk13V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVRJCnZRK0xYYW8rRlBoeWpvTlBZZXdzZDg1ek1VRjNQSXhUWkd1M0hCUU9lNlhOUGpVYml5RGl6eUZzdzU3cTZUSEMKMVFiOGRsb0xIMzBiWGFGdmRhNUVvRmt3VndZSktvWklodmNOQVFrT01Vb3dTREJHQmdOVkhSRUVQekE5Z2dsaApMbVY0WVcxd2JHV0NDV0l1WlhoaGJYQnNaWWNFQ2dBQUFZY1EvUUFBQUFBQUFBQUFBQUFBQUFBQUFvRU5ZVUJsCmVHRnRjR3hsTG1OdmJUQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQWVTOW41SnNvdWRkUzVvMzhrdW9JOEtmYVcKM1hoM1NrMmIybDF4UlJYNnpnSWhBTUt1ZlhQMUNSS2dHSzNBdmpveWRHQ09IMXk2bHBBZDRuQytPVFlrL3RUNQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
    - apiVersion: storage.k8s.io/v1
      kind: VolumeAttributesClass
      metadata: { name: gold }
      driverName: example.com
      parameters: { iops: "500", tier: a }
    - apiVersion: v1
      kind: ResourceQuota
      metadata: { name: mixed }
      spec: { hard: &mixed { requests.memory: 1Gi, limits.memory: 2G, requests.storage: 1Gi } }
      status: { hard: *mixed, used: { requests.memory: "1048576", limits.memory: 1Mi, requests.storage: 1M } }
    - apiVersion: apps/v1
      kind: ControllerRevision
      metadata: { name: any }
      revision: 1
      data:
        { podIPs: [a, [1, 2], null], HTTPPort: 80, my-key: 1.5, selfUrl: a, hostIPC: true, osb: a, x509: a }
  drivers:
    - <<: *pod
      spec:
        containers: [*nginx]
        volumes:
          - { name: a, azureFile: &azureFile { secretName: s, shareName: files } }
          - { name: b, azureDisk: { diskName: d, diskURI: "https://a.example/d.vhd" } }
          - { name: c, cephfs: &cephfs { monitors: [a, b], secretRef: &secret { name: s } } }
          - { name: d, rbd: &rbd { monitors: [a], image: i, readOnly: true } }
          - { name: e, glusterfs: &glusterfs { endpoints: e, path: p } }
          - { name: f, flexVolume: { driver: a/b, options: { b: "2", a: "1" } } }
          - { name: g, cinder: &cinder { volumeID: v, fsType: ext4, secretRef: *secret } }
          - { name: h, vsphereVolume: { volumePath: p } }
          - { name: i, portworxVolume: { volumeID: v } }
    - &volume
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: a }
      spec: { <<: &size { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce] }, azureFile: *azureFile }
    - { <<: *volume, metadata: { name: b }, spec: { <<: *size, cephfs: *cephfs } }
    - { <<: *volume, metadata: { name: c }, spec: { <<: *size, glusterfs: *glusterfs } }
    - { <<: *volume, metadata: { name: d }, spec: { <<: *size, rbd: *rbd } }
    - { <<: *volume, metadata: { name: e }, spec: { <<: *size, flexVolume: { driver: a/b } } }
