/**
 * Removes fields that an exported object got from its cluster, such as `clusterIP`, if our cluster rejects
 * them.
 */
import { deepCopy, deepEqual, type KubeObject } from '../../api/object.ts';
import type { ApiStatus } from '../../api/status.ts';

interface AssignedField {
  readonly kind: string;
  /** Matches a field that didn't pass validation, or an admission plugin's message. */
  readonly refused: RegExp;
  /**
   * The paths to remove, with spaces between keys and `*` for each list item. Notes only mention the first
   * path.
   */
  readonly paths: readonly string[];
}

const JOB_LABELS = ['controller-uid', 'job-name'].flatMap((key) => [key, `batch.kubernetes.io/${key}`]);

const assignedFields: readonly AssignedField[] = [
  { kind: 'Service', refused: /^spec\.clusterIP/, paths: ['spec clusterIP', 'spec clusterIPs'] },
  { kind: 'Service', refused: /^spec\.ipFamil/, paths: ['spec ipFamilies', 'spec ipFamilyPolicy'] },
  { kind: 'Service', refused: /^spec\.ports\[\d+\]\.nodePort/, paths: ['spec ports * nodePort'] },
  {
    kind: 'Service',
    refused: /^spec\.healthCheckNodePort|allocate requested HealthCheck/,
    paths: ['spec healthCheckNodePort'],
  },
  { kind: 'Pod', refused: /forbidden: the integer value of priority/, paths: ['spec priority'] },
  {
    kind: 'Pod',
    refused: /forbidden: the string value of PreemptionPolicy/,
    paths: ['spec preemptionPolicy'],
  },
  { kind: 'Pod', refused: /forbidden: pod rejected: Pod(?:'s)? Overhead/, paths: ['spec overhead'] },
  {
    kind: 'Pod',
    refused: /^spec\.ephemeralContainers$|pod updates may not change/,
    paths: ['spec ephemeralContainers'],
  },
  {
    kind: 'Job',
    refused: /^spec\.(?:selector|template\.metadata\.labels)/,
    paths: ['spec selector', ...JOB_LABELS.map((key) => `spec template metadata labels ${key}`)],
  },
];

/**
 * Returns the object without the rejected field, and that field's name. Undefined if the error has another
 * cause.
 */
export function withoutAssignedField(
  original: KubeObject,
  { message = '', details }: ApiStatus,
): { object: KubeObject; field: string } | undefined {
  const reasons = [message, ...(details?.causes ?? []).map(({ field = '' }) => field)];
  for (const { kind, refused, paths } of assignedFields) {
    if (kind !== original.kind || !reasons.some((reason) => refused.test(reason))) continue;
    const object = deepCopy<KubeObject>(original);
    for (const path of paths) remove(object, path.split(' '));
    if (!deepEqual(object, original)) return { object, field: paths[0]?.split(' ').at(-1) ?? '' };
  }
  return undefined;
}

function remove(value: unknown, [key = '', ...rest]: readonly string[]): void {
  const parent = Object(value);
  if (rest.length === 0) delete parent[key];
  else for (const inner of key === '*' ? Object.values(parent) : [parent[key]]) remove(inner, rest);
}
