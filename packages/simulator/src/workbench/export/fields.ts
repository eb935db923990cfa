/**
 * Lists every field that's read from a reader's cluster export. Environment variables, commands, arguments,
 * nearly all annotations and kinds such as Secret are left out, because they can contain secrets.
 */
import { bindCompleted, selectedNode } from '../../plugin-api/scheduling/persistent-volumes.ts';
import { classAnnotation } from '../../plugin-api/scheduling/volume-claims.ts';
import type { Fields, Shape } from './shape.ts';

export const textFields = (...names: string[]): Fields =>
  Object.fromEntries(names.map((name) => [name, 'text']));

const labels: Shape = { '*': 'text' };
const quantities: Shape = { '*': 'quantity' };
const requirements: Shape = [{ ...textFields('key', 'operator'), values: ['text'] }];
export const labelSelector: Shape = { matchLabels: labels, matchExpressions: requirements };
const nodeTerm: Shape = { matchExpressions: requirements, matchFields: requirements };
const nodeSelector: Shape = { nodeSelectorTerms: [nodeTerm] };
export const nodeAffinity: Shape = {
  requiredDuringSchedulingIgnoredDuringExecution: nodeSelector,
  preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 'number', preference: nodeTerm }],
};
const resources: Shape = { requests: quantities, limits: quantities };

const metadata: Fields = {
  ...textFields('name', 'namespace', 'uid', 'creationTimestamp', 'deletionTimestamp'),
  labels,
  ownerReferences: [{ ...textFields('apiVersion', 'kind', 'name', 'uid'), controller: 'boolean' }],
};
const storageMetadata: Shape = {
  ...metadata,
  annotations: textFields(bindCompleted, selectedNode, classAnnotation),
};

const disks: Fields = {
  awsElasticBlockStore: textFields('volumeID'),
  azureDisk: textFields('diskURI'),
  cinder: textFields('volumeID'),
  gcePersistentDisk: { pdName: 'text', readOnly: 'boolean' },
  iscsi: { iqn: 'text', readOnly: 'boolean' },
  portworxVolume: textFields('volumeID'),
  rbd: { ...textFields('pool', 'image'), monitors: ['text'], readOnly: 'boolean' },
};

const container: Shape = {
  ...textFields('name', 'image', 'restartPolicy'),
  resources,
  ports: [{ ...textFields('hostIP', 'protocol'), hostPort: 'number', containerPort: 'number' }],
  restartPolicyRules: [textFields('action')],
};

const containerState: Shape = {
  waiting: textFields('reason', 'message'),
  running: textFields('startedAt'),
  terminated: { ...textFields('reason', 'startedAt'), exitCode: 'number' },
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
    ...textFields('nodeName', 'schedulerName', 'priorityClassName', 'preemptionPolicy'),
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
    tolerations: [textFields('key', 'operator', 'value', 'effect')],
    topologySpreadConstraints: [
      {
        ...textFields('topologyKey', 'whenUnsatisfiable', 'nodeAffinityPolicy', 'nodeTaintsPolicy'),
        maxSkew: 'number',
        minDomains: 'number',
        labelSelector,
        matchLabelKeys: ['text'],
      },
    ],
    schedulingGates: [textFields('name')],
    readinessGates: [textFields('conditionType')],
    resourceClaims: [textFields('name')],
    volumes: [{ name: 'text', persistentVolumeClaim: textFields('claimName'), ephemeral: {}, ...disks }],
  },
  status: {
    ...textFields('phase', 'reason', 'message', 'nominatedNodeName', 'startTime'),
    conditions: [textFields('type', 'status', 'reason', 'message', 'lastTransitionTime')],
    containerStatuses: [containerStatus],
    initContainerStatuses: [containerStatus],
  },
};

const reference = textFields('kind', 'namespace', 'name', 'uid', 'fieldPath');
const storage: Fields = {
  ...textFields('storageClassName', 'volumeMode', 'volumeAttributesClassName'),
  accessModes: ['text'],
};

/** Maps each resource to its kind and the fields to read. `metadata` is added unless it's listed. */
const kinds = {
  pods: ['Pod', pod],
  nodes: [
    'Node',
    {
      spec: { unschedulable: 'boolean', taints: [textFields('key', 'value', 'effect')] },
      status: {
        allocatable: quantities,
        capacity: quantities,
        declaredFeatures: ['text'],
        conditions: [textFields('type', 'status', 'lastHeartbeatTime')],
      },
    },
  ],
  events: [
    'Event',
    {
      ...textFields('type', 'reason', 'message', 'firstTimestamp', 'lastTimestamp', 'eventTime'),
      involvedObject: reference,
      reportingComponent: 'text',
      source: textFields('component'),
      series: textFields('lastObservedTime'),
      // The names that events.k8s.io uses for the fields above.
      ...textFields('note', 'deprecatedFirstTimestamp', 'deprecatedLastTimestamp'),
      regarding: reference,
    },
  ],
  namespaces: ['Namespace', {}],
  persistentvolumeclaims: [
    'PersistentVolumeClaim',
    {
      metadata: storageMetadata,
      spec: { ...storage, volumeName: 'text', resources, selector: labelSelector },
      status: textFields('phase'),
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
        csi: textFields('driver', 'volumeHandle'),
      },
      status: textFields('phase'),
    },
  ],
  storageclasses: [
    'StorageClass',
    {
      ...textFields('provisioner', 'volumeBindingMode'),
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
    { spec: { ...textFields('attacher', 'nodeName'), source: textFields('persistentVolumeName') } },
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

export const exportKinds: ReadonlyMap<string, { readonly resource: Resource; readonly fields: Fields }> =
  new Map(
    Object.entries(kinds).map(([resource, [kind, fields]]) => [
      kind,
      {
        resource: resource as Resource,
        fields: { ...textFields('apiVersion', 'kind'), metadata, ...fields },
      },
    ]),
  );
