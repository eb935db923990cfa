/**
 * Reads the cluster file of a scheduler comparison, and checks the types of the fields that scheduling needs.
 */

import { isJsonObject, type KubeObject, objectKey } from '../../api/object.ts';
import { exportKinds, type Kinds, labelSelector, nodeAffinity, textFields } from './fields.ts';
import { allFields } from './kubectl-yaml.ts';
import { PasteError, parseYamlOrJson, readPasted } from './pasted-yaml.ts';
import { FieldError, type Fields, InputError, pickFields, type Shape } from './shape.ts';
import { unknownFieldsOf } from './unknown-fields.ts';
import { type ObjectSink, YamlObjectReader } from './yaml-objects.ts';

export const NODES_MAX = 200;
export const PODS_MAX = 5_000;

const labels: Shape = { '*': 'text' };
const quantities: Shape = { '*': 'quantity' };
const podTerm: Shape = {
  labelSelector,
  namespaceSelector: labelSelector,
  namespaces: ['text'],
  topologyKey: 'text',
};
const podAffinity: Shape = {
  requiredDuringSchedulingIgnoredDuringExecution: [podTerm],
  preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 'number', podAffinityTerm: podTerm }],
};
const container: Shape = {
  ...textFields('name', 'restartPolicy'),
  resources: { requests: quantities, limits: quantities },
  ports: [{ ...textFields('hostIP', 'protocol'), hostPort: 'number', containerPort: 'number' }],
};
const exported = (kind: string): Fields => exportKinds.get(kind)?.fields ?? {};
const {
  resourceClaims: _claims,
  readinessGates: _gates,
  ...exportedSpec
} = exported('Pod')['spec'] as Fields;
const podSpec: Fields = {
  ...exportedSpec,
  volumes: [{ name: 'text', persistentVolumeClaim: {} }],
  containers: [container],
  initContainers: [container],
  affinity: {
    nodeAffinity,
    podAffinity,
    podAntiAffinity: podAffinity,
  },
};
const metadata: Fields = {
  ...textFields('name', 'namespace', 'creationTimestamp', 'deletionTimestamp'),
  labels,
  ownerReferences: [{ ...textFields('apiVersion', 'kind', 'name'), controller: 'boolean' }],
};
const template: Shape = { metadata: { labels }, spec: podSpec };
const owner: Fields = { spec: { replicas: 'number', selector: labelSelector, template } };

/** The fields that scheduling needs, by kind. All others are stripped from a pasted export. */
export const clusterKinds: Kinds = new Map(
  Object.entries<Fields>({
    Node: {
      ...exported('Node'),
      status: { allocatable: quantities, capacity: quantities, declaredFeatures: ['text'] },
    },
    Pod: { spec: podSpec, status: textFields('phase') },
    Deployment: owner,
    ReplicaSet: owner,
    StatefulSet: owner,
    DaemonSet: { spec: { selector: labelSelector, template } },
    Job: {
      spec: { parallelism: 'number', completions: 'number', suspend: 'boolean', template },
      status: { completionTime: 'text', succeeded: 'number', conditions: [textFields('type', 'status')] },
    },
    Namespace: {},
    Service: exported('Service'),
    PriorityClass: exported('PriorityClass'),
    PodDisruptionBudget: exported('PodDisruptionBudget'),
  }).map(([kind, fields]) => [
    kind,
    { fields: { ...textFields('apiVersion', 'kind'), ...fields, metadata } },
  ]),
);

/** Fields that are stripped from an export, but are checked and used if the reader adds them by hand. */
const handAddedFields: Fields = {
  metadata: { annotations: labels },
  spec: { containers: [textFields('image')], template: { spec: { containers: [textFields('image')] } } },
  status: { images: [{ names: ['text'], sizeBytes: 'number' }] },
};

/** A mistake in the cluster file. */
export class ClusterFileError extends InputError {
  /** The line on which the invalid object starts. */
  readonly line: number;
  /** The path of the field with the mistake, if there is one. */
  readonly path: readonly string[];

  constructor(line: number, message: string, path: readonly string[] = []) {
    super(message);
    this.line = line;
    this.path = path;
  }
}

export const tooLargeError = (line: number): Error =>
  new ClusterFileError(
    line,
    'A comparison can have up to 200 nodes and 5,000 Pods, and this cluster has more. Try one node pool, or fewer namespaces.',
  );

export class ClusterFile implements ObjectSink {
  readonly kinds: Kinds = clusterKinds;
  /** Each object, and the line that it starts on. */
  readonly objects: Map<KubeObject, number> = new Map();
  readonly skippedKinds: Set<string> = new Set();
  /** The path of each unknown field, and the objects that have it, such as `the Deployment web`. */
  readonly unknownFields: Map<string, string[]> = new Map();
  readonly #names = new Set<string>();
  #nodes = 0;
  #pods = 0;
  readonly #keepsAll: boolean;

  /** @param keeps whether to keep all of an object's fields, or only those in `clusterKinds` */
  constructor(keeps: 'all' | 'needed') {
    this.#keepsAll = keeps === 'all';
  }

  add(value: unknown, itemKind?: string, line = 1): void {
    if (Array.isArray(value)) for (const item of value) this.add(item, itemKind, line);
    if (!isJsonObject(value)) return;
    const kind = typeof value['kind'] === 'string' ? value['kind'] : itemKind;
    if (!kind) throw new ClusterFileError(line, 'This object has no `kind`. Was the file edited or cut off?');
    if ('items' in value) return this.add(value['items'], kind.replace(/List$/, ''), line);
    const fields = clusterKinds.get(kind)?.fields;
    if (!fields) return void this.skippedKinds.add(kind);
    const name = isJsonObject(value['metadata']) && value['metadata']['name'];
    if (!name) throw new ClusterFileError(line, `This ${kind} needs a \`metadata.name\`.`);
    for (const path of this.#keepsAll ? unknownFieldsOf(value, kind) : []) {
      const object = `the ${kind} ${name}`;
      if (!this.unknownFields.get(path)?.push(object)) this.unknownFields.set(path, [object]);
    }
    try {
      const needed = pickFields(value, fields);
      const object = this.#keepsAll
        ? overlaid(overlaid(value, needed), pickFields(value, handAddedFields))
        : needed;
      this.#store({ ...(object as KubeObject), kind }, line);
    } catch (error) {
      if (!(error instanceof FieldError)) throw error;
      throw new ClusterFileError(
        line,
        `In the ${kind} ${name}, \`${error.path.join('.')}\` ${error.message}.`,
        error.path,
      );
    }
  }

  #store(object: KubeObject, line: number): void {
    const { kind, metadata } = object;
    if (hasEnded(object)) return;
    const name = `${kind} ${metadata.namespace ?? 'default'}/${metadata.name}`;
    if (this.#names.has(name)) {
      const advice = ['Deployment', 'StatefulSet', 'DaemonSet'].includes(kind)
        ? "A comparison doesn't simulate updates or rollouts, so keep only one version. If this is another app, rename it."
        : 'Give this one another name.';
      throw new ClusterFileError(line, `There's already a ${kind} called ${metadata.name}. ${advice}`);
    }
    this.#names.add(name);
    if (kind === 'Node' && ++this.#nodes > NODES_MAX) throw tooLargeError(line);
    if (kind === 'Pod' && ++this.#pods > PODS_MAX) throw tooLargeError(line);
    this.objects.set(object, line);
  }

  ofKind<T>(...wanted: string[]): T[] {
    return [...this.objects.keys()].filter(({ kind }) => wanted.includes(kind)) as T[];
  }
}

/** The condition types that mean a Job starts no more Pods. */
const JOB_ENDINGS = ['Complete', 'Failed', 'FailureTarget', 'SuccessCriteriaMet'];

/** Whether an object has finished or is being deleted. A suspended Job counts too, because it has no Pods. */
function hasEnded(object: KubeObject): boolean {
  const { kind, metadata, spec, status } = Object(object);
  if (metadata?.deletionTimestamp) return true;
  if (kind !== 'Job') return ['Succeeded', 'Failed'].includes(status?.phase);
  const isEnding = (condition: { type: string; status: string }): boolean =>
    JOB_ENDINGS.includes(condition.type) && /^true$/i.test(condition.status);
  return Boolean(spec?.suspend || status?.completionTime || status?.conditions?.some(isEnding));
}

/** Copies `value` without its nulls, preferring the checked and normalized fields in `picked`. */
function overlaid(value: unknown, picked: unknown): unknown {
  if (Array.isArray(value)) return value.map((item, index) => overlaid(item, Object(picked)[index]));
  if (!isJsonObject(value)) return picked ?? value;
  const fields = Object.entries(value).map(([key, field]) => [
    key,
    overlaid(field, Object.hasOwn(picked ?? {}, key) ? Object(picked)[key] : undefined),
  ]);
  return Object.fromEntries(fields.filter(([, field]) => field !== null));
}

/** The length above which a file is read with the fast parser. Only the full parser finds every mistake. */
const LARGE_FILE_LENGTH = 30_000;

/** Parses a cluster file. Throws a ClusterFileError if it's invalid, or has too many nodes or Pods. */
export function readClusterFile(text: string): ClusterFile {
  const file = new ClusterFile('all');
  try {
    const parse = text.length > LARGE_FILE_LENGTH ? createFastParser() : parseYamlOrJson;
    for (const { value, text: documentText, firstLine } of readPasted(text, parse))
      file.add(
        value,
        undefined,
        firstLine - 1 + documentText.slice(0, documentText.search(/^ *[^\s#]/m) + 1).split('\n').length,
      );
  } catch (error) {
    throw error instanceof PasteError ? new ClusterFileError(error.line, error.message) : error;
  }
  return file;
}

const wholeKinds: Kinds = new Map([...clusterKinds.keys()].map((kind) => [kind, { fields: allFields }]));

/**
 * Creates a parser that reads a List one item at a time, with the fast path in kubectl-yaml.ts. After too
 * many nodes or Pods, it skips the rest of the file, which `ClusterFile` will reject anyway.
 */
function createFastParser(): (text: string) => unknown {
  // Collect names instead of counting, because text in a code fence is parsed twice.
  const seen = { Node: new Set<string>(), Pod: new Set<string>() };
  const isFull = (): boolean => seen.Node.size > NODES_MAX || seen.Pod.size > PODS_MAX;
  return (text) => {
    if (isFull()) return null;
    const values: unknown[] = [];
    const add = (value: unknown): void => {
      values.push(value);
      const object = Object(value) as KubeObject;
      if ((object.kind === 'Node' || object.kind === 'Pod') && object.metadata && !hasEnded(object))
        seen[object.kind].add(objectKey(object));
    };
    const objects = new YamlObjectReader({ kinds: wholeKinds, add }, true);
    if (/^\s*[{[]/.test(text)) add(parseYamlOrJson(text));
    else for (const line of text.split('\n')) if (!isFull()) objects.line(line);
    if (!isFull()) objects.end();
    return values.length > 1 ? values : values[0];
  };
}
