/**
 * Lists every field that's read from a reader's cluster export. Environment variables, commands, arguments,
 * nearly all annotations and kinds such as Secret are left out, because they can contain secrets.
 */
import { bindCompleted, selectedNode } from '../../plugin-api/scheduling/persistent-volumes.ts';
import { classAnnotation } from '../../plugin-api/scheduling/volume-claims.ts';
import type { Fields, Shape } from './shape.ts';

export const texts = (...names: string[]): Fields => Object.fromEntries(names.map((name) => [name, 'text']));

const labels: Shape = { '*': 'text' };
const quantities: Shape = { '*': 'quantity' };
const requirements: Shape = [{ ...texts('key', 'operator'), values: ['text'] }];
export const labelSelector: Shape = { matchLabels: labels, matchExpressions: requirements };
const nodeTerm: Shape = { matchExpressions: requirements, matchFields: requirements };
const nodeSelector: Shape = { nodeSelectorTerms: [nodeTerm] };
export const nodeAffinity: Shape = {
  requiredDuringSchedulingIgnoredDuringExecution: nodeSelector,
  preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 'number', preference: nodeTerm }],
};
const resources: Shape = { requests: quantities, limits: quantities };

const metadata: Fields = {
  ...texts('name', 'namespace', 'uid', 'creationTimestamp', 'deletionTimestamp'),
  labels,
  ownerReferences: [{ ...texts('apiVersion', 'kind', 'name', 'uid'), controller: 'boolean' }],
};
const storageMetadata: Shape = {
  ...metadata,
  annotations: texts(bindCompleted, selectedNode, classAnnotation),
};

const disks: Fields = {
  awsElasticBlockStore: texts('volumeID'),
  azureDisk: texts('diskURI'),
  cinder: texts('volumeID'),
  gcePersistentDisk: { pdName: 'text', readOnly: 'boolean' },
  iscsi: { iqn: 'text', readOnly: 'boolean' },
  portworxVolume: texts('volumeID'),
  rbd: { ...texts('pool', 'image'), monitors: ['text'], readOnly: 'boolean' },
};

const container: Shape = {
  ...texts('name', 'image', 'restartPolicy'),
  resources,
  ports: [{ ...texts('hostIP', 'protocol'), hostPort: 'number', containerPort: 'number' }],
  restartPolicyRules: [texts('action')],
};

const containerState: Shape = {
  waiting: texts('reason', 'message'),
  running: texts('startedAt'),
  terminated: { ...texts('reason', 'startedAt'), exitCode: 'number' },
};

const containerStatus: Shape = {
  name: 'text',
  ready: 'boolean',
  started: 'boolean',
  restartCount: 'number',
  state: containerState,
  lastState: containerState,
  resources: { requests: quantities },
  allocatedResources: quantities,
};

const podAffinity: Shape = {
  requiredDuringSchedulingIgnoredDuringExecution: [
    { labelSelector, namespaceSelector: labelSelector, namespaces: ['text'], topologyKey: 'text' },
  ],
};

const pod: Fields = {
  metadata: { ...metadata, finalizers: ['text'], deletionGracePeriodSeconds: 'number' },
  spec: {
    ...texts('nodeName', 'schedulerName', 'priorityClassName', 'preemptionPolicy'),
    priority: 'number',
    hostNetwork: 'boolean',
    hostUsers: 'boolean',
    containers: [container],
    initContainers: [container],
    resources,
    overhead: quantities,
    nodeSelector: labels,
    affinity: {
      nodeAffinity,
      podAffinity,
      podAntiAffinity: podAffinity,
    },
    tolerations: [texts('key', 'operator', 'value', 'effect')],
    topologySpreadConstraints: [
      {
        ...texts('topologyKey', 'whenUnsatisfiable', 'nodeAffinityPolicy', 'nodeTaintsPolicy'),
        maxSkew: 'number',
        minDomains: 'number',
        labelSelector,
        matchLabelKeys: ['text'],
      },
    ],
    schedulingGates: [texts('name')],
    readinessGates: [texts('conditionType')],
    resourceClaims: [texts('name')],
    volumes: [{ name: 'text', persistentVolumeClaim: texts('claimName'), ephemeral: {}, ...disks }],
  },
  status: {
    ...texts('phase', 'reason', 'message', 'nominatedNodeName', 'startTime'),
    conditions: [texts('type', 'status', 'reason', 'message', 'lastTransitionTime')],
    containerStatuses: [containerStatus],
    initContainerStatuses: [containerStatus],
  },
};

const reference = texts('kind', 'namespace', 'name', 'uid', 'fieldPath');
const storage: Fields = {
  ...texts('storageClassName', 'volumeMode', 'volumeAttributesClassName'),
  accessModes: ['text'],
};

/** Maps each resource to its kind and the fields to read. `metadata` is added unless it's listed. */
const kinds = {
  pods: ['Pod', pod],
  nodes: [
    'Node',
    {
      spec: { unschedulable: 'boolean', taints: [texts('key', 'value', 'effect')] },
      status: {
        allocatable: quantities,
        capacity: quantities,
        declaredFeatures: ['text'],
        conditions: [texts('type', 'status', 'lastHeartbeatTime')],
      },
    },
  ],
  events: [
    'Event',
    {
      ...texts('type', 'reason', 'message', 'firstTimestamp', 'lastTimestamp', 'eventTime'),
      involvedObject: reference,
      reportingComponent: 'text',
      source: texts('component'),
      series: texts('lastObservedTime'),
      // The names that events.k8s.io uses for the fields above.
      ...texts('note', 'deprecatedFirstTimestamp', 'deprecatedLastTimestamp'),
      regarding: reference,
    },
  ],
  namespaces: ['Namespace', {}],
  persistentvolumeclaims: [
    'PersistentVolumeClaim',
    {
      metadata: storageMetadata,
      spec: { ...storage, volumeName: 'text', resources, selector: labelSelector },
      status: texts('phase'),
    },
  ],
  persistentvolumes: [
    'PersistentVolume',
    {
      metadata: storageMetadata,
      spec: {
        ...storage,
        ...disks,
        capacity: quantities,
        claimRef: reference,
        nodeAffinity: { required: nodeSelector },
        csi: texts('driver', 'volumeHandle'),
      },
      status: texts('phase'),
    },
  ],
  storageclasses: [
    'StorageClass',
    {
      ...texts('provisioner', 'volumeBindingMode'),
      allowedTopologies: [{ matchLabelExpressions: requirements }],
    },
  ],
  csinodes: ['CSINode', { spec: { drivers: [{ name: 'text', allocatable: { count: 'number' } }] } }],
  csidrivers: ['CSIDriver', { spec: { storageCapacity: 'boolean' } }],
  csistoragecapacities: [
    'CSIStorageCapacity',
    {
      storageClassName: 'text',
      capacity: 'quantity',
      maximumVolumeSize: 'quantity',
      nodeTopology: labelSelector,
    },
  ],
  volumeattachments: [
    'VolumeAttachment',
    { spec: { ...texts('attacher', 'nodeName'), source: texts('persistentVolumeName') } },
  ],
  priorityclasses: ['PriorityClass', { value: 'number', globalDefault: 'boolean', preemptionPolicy: 'text' }],
  poddisruptionbudgets: [
    'PodDisruptionBudget',
    { spec: { selector: labelSelector }, status: { disruptionsAllowed: 'number', disruptedPods: labels } },
  ],
  // A scheduler's default spread constraints apply to the Pods that the following kinds select.
  services: ['Service', { spec: { selector: labels } }],
  replicationcontrollers: ['ReplicationController', { spec: { selector: labels } }],
  replicasets: ['ReplicaSet', { spec: { selector: labelSelector } }],
  statefulsets: ['StatefulSet', { spec: { selector: labelSelector } }],
} satisfies Record<string, [string, Fields]>;

export type Resource = keyof typeof kinds;

/** The fields to read, by kind. */
export type Kinds = ReadonlyMap<string, { readonly fields: Fields }>;

export const readKinds: ReadonlyMap<string, { readonly resource: Resource; readonly fields: Fields }> =
  new Map(
    Object.entries(kinds).map(([resource, [kind, fields]]) => [
      kind,
      { resource: resource as Resource, fields: { ...texts('apiVersion', 'kind'), metadata, ...fields } },
    ]),
  );
