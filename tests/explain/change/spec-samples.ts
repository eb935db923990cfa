/** Pieces of a Pod's spec in YAML, which together set every simulated field. `$N` stands for a random number. */

const linesOf = (text: string): string[] => text.trim().split('\n');

const security = linesOf(`
runAsUser: $N
runAsGroup: $N
runAsNonRoot: true
seccompProfile: { type: RuntimeDefault }
appArmorProfile: { type: RuntimeDefault }
`).map((field) => `securityContext: { ${field} }`);

const podFields = linesOf(`
restartPolicy: OnFailure
terminationGracePeriodSeconds: $N
activeDeadlineSeconds: 30
nodeName: node-3
nodeSelector: { kubernetes.io/hostname: node-2 }
affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-3] }] } }] } }
tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: $N }]
topologySpreadConstraints: [{ maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {} }]
schedulerName: other
schedulingGates: [{ name: wait }]
priorityClassName: system-cluster-critical, priority: 2000000000, preemptionPolicy: PreemptLowerPriority
runtimeClassName: heavy, overhead: { cpu: 100m }
resources: { limits: { memory: $NMi } }
os: { name: linux }
serviceAccount: robot
serviceAccountName: robot
automountServiceAccountToken: false
imagePullSecrets: [{ name: data }]
enableServiceLinks: false
readinessGates: [{ conditionType: example.com/ready }]
hostNetwork: true
hostPID: true
hostIPC: true
hostUsers: false
shareProcessNamespace: true
hostname: h$N
hostnameOverride: h$N
subdomain: s$N
subdomain: s$N, setHostnameAsFQDN: true
hostAliases: [{ ip: 10.0.0.5, hostnames: [h$N] }]
dnsPolicy: Default
dnsConfig: { nameservers: [10.0.0.53] }
dnsConfig: { searches: [s$N.example] }
dnsConfig: { options: [{ name: ndots, value: '2' }] }
securityContext: { supplementalGroups: [$N] }
securityContext: { fsGroup: $N }
securityContext: { sysctls: [{ name: net.ipv4.tcp_keepalive_time, value: '$N' }] }
initContainers: [{ name: first, image: busybox }]
hostUsers: false, containers: [{ securityContext: { procMount: Unmasked } }]
volumes: [{ name: v, persistentVolumeClaim: { claimName: disk } }], containers: [{ volumeDevices: [{ name: v, devicePath: /dev/v }] }]
`);

const containerFields = linesOf(`
name: c$N
image: redis
imagePullPolicy: IfNotPresent
command: [sleep, '$N']
args: [sleep, '$N']
workingDir: /tmp
env: [{ name: A, value: '$N' }]
envFrom: [{ configMapRef: { name: data } }]
ports: [{ name: web, containerPort: $N, protocol: TCP }]
ports: [{ containerPort: 80, hostPort: $N }]
resources: { limits: { memory: $NMi } }
resources: { requests: { memory: $NMi } }
resizePolicy: [{ resourceName: cpu, restartPolicy: RestartContainer }]
restartPolicy: Never, restartPolicyRules: [{ action: Restart, exitCodes: { operator: In, values: [42] } }]
terminationMessagePath: /tmp/m$N
terminationMessagePolicy: FallbackToLogsOnError
stdin: true
stdinOnce: true
tty: true
securityContext: { capabilities: { add: [NET_ADMIN] } }
securityContext: { privileged: true }
securityContext: { readOnlyRootFilesystem: true }
securityContext: { allowPrivilegeEscalation: false }
livenessProbe: { exec: { command: [touch, /tmp/p] }, periodSeconds: 60, terminationGracePeriodSeconds: $N }
readinessProbe: { httpGet: { path: /, port: 80, scheme: HTTP, httpHeaders: [{ name: A, value: b }] }, successThreshold: 2 }
startupProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 5, timeoutSeconds: 2, failureThreshold: $N }
readinessProbe: { grpc: { port: $N } }
lifecycle: { postStart: { exec: { command: [touch, /tmp/h$N] } } }
lifecycle: { postStart: { sleep: { seconds: 1 } } }
lifecycle: { preStop: { httpGet: { path: /, port: 80 } } }
lifecycle: { preStop: { tcpSocket: { port: 80 } } }
`);

const downward = 'downwardAPI: { items: [{ path: name, fieldRef: { fieldPath: metadata.name } }] }';
const claim = 'accessModes: [ReadWriteOnce], resources: { requests: { storage: $NMi } }';

const volumeFields = linesOf(`
hostPath: { path: /tmp }
configMap: { name: data }
secret: { secretName: data }
${downward}
image: { reference: busybox }
projected: { defaultMode: 256, sources: [{ configMap: { name: data } }, { secret: { name: data } }, { ${downward} }, { serviceAccountToken: { path: t } }] }
ephemeral: { volumeClaimTemplate: { metadata: {}, spec: { ${claim}, volumeMode: Filesystem } } }
ephemeral: { volumeClaimTemplate: { spec: { ${claim}, selector: {}, volumeName: a, storageClassName: a } } }
`);

/** The types of volume that the nodes can't mount. They all fail, so they share one Pod. */
const driverVolumes = linesOf(`
csi: { driver: a.example }
awsElasticBlockStore: { volumeID: a }
azureDisk: { diskName: a, diskURI: 'https://a.example' }
azureFile: { secretName: a, shareName: a }
cinder: { volumeID: a }
gcePersistentDisk: { pdName: a }
portworxVolume: { volumeID: a }
vsphereVolume: { volumePath: a }
cephfs: { monitors: [a] }
flocker: { datasetName: a }
glusterfs: { endpoints: a, path: a }
photonPersistentDisk: { pdID: a }
quobyte: { registry: 'a:1', volume: a }
rbd: { monitors: [a], image: a }
scaleIO: { gateway: a, system: a, volumeName: a, secretRef: { name: a } }
storageos: { volumeName: a }
gitRepo: { repository: a }
`);

const mountFields = ['readOnly: true, recursiveReadOnly: Enabled', 'subPath: a', 'subPathExpr: a'];

function mount(sources: readonly string[], options = 'readOnly: false'): string {
  const volumes = sources.map((source, index) => `{ name: v${index}, ${source} }`);
  const mounts = sources.map((_, index) => `{ name: v${index}, mountPath: /v${index}, ${options} }`);
  return `volumes: [${volumes}], containers: [{ volumeMounts: [${mounts}] }]`;
}

export const specSamples: readonly string[] = [
  ...podFields,
  ...security,
  ...[...containerFields, ...security].map((fields) => `containers: [{ ${fields} }]`),
  ...volumeFields.map((source) => mount([source])),
  ...mountFields.map((options) => mount(['emptyDir: {}'], options)),
  mount(driverVolumes),
];
