/** Compares two Pods' products (see products.ts), and reports the changes that no step's comparison covers. */
import { deepEqual } from '@one-pod/simulator/api/object.ts';
import type { PodLife } from '../../questions/pod-life.ts';
import { formatList } from '../../words.ts';
import { type ChangedItem, type ItemMatcher, pairContainers, type StepDifference } from './difference.ts';
import { formatItemValue, type ProductItem, readConfig, readFiles, readSandbox } from './products.ts';

export interface ProductChange {
  /** The step where the change takes effect. */
  readonly step: number;
  /** What has changed, in plain words or by the field's name. */
  readonly name: string;
  readonly item: ChangedItem;
}

export const SANDBOX_SECURITY = 'sandbox.linux.securityContext';
export const SANDBOX_NAMESPACES = `${SANDBOX_SECURITY}.namespaceOptions`;
export const CGROUP_FIELDS: readonly string[] = [
  'linux.cgroupsPath',
  'linux.resources',
  'sandbox.linux.cgroupParent',
  'sandbox.linux.resources',
];

export const mountAt =
  (...paths: readonly string[]): ItemMatcher =>
  ({ kind, value }) =>
    kind === 'mount' && paths.includes(value.destination);

const matchesAny = (item: ChangedItem, matchers: readonly ItemMatcher[]): boolean =>
  matchers.some((each) => (typeof each === 'string' ? `${item.field}.`.startsWith(`${each}.`) : each(item)));

/** The step where a field takes effect, and its plain name. The first match counts. */
const meanings: readonly (readonly [fields: readonly string[], step: number, name?: string])[] = [
  [['/etc/resolv.conf'], 17],
  [['sandbox.linux.sysctls'], 17, 'kernel settings'],
  [[SANDBOX_NAMESPACES], 17, 'Linux namespaces'],
  [['sandbox.portMappings'], 18, 'host ports'],
  [['process.env'], 20, 'environment'],
  [['process.cwd'], 20, 'working folder'],
  [['mounts'], 20, 'mounts'],
  [['process.terminal', 'stdin', 'stdinOnce'], 20, 'input'],
  [['/var/run/secrets/kubernetes.io/serviceaccount'], 20, 'token files'],
  [['process.oomScoreAdj'], 21, 'out-of-memory score'],
  [CGROUP_FIELDS, 21, 'cgroup'],
  [['linux.maskedPaths', 'linux.readonlyPaths'], 21, 'view of /proc'],
  [['process.user', 'process.capabilities', SANDBOX_SECURITY], 21, 'privileges'],
  [['linux', 'root', 'process.noNewPrivileges'], 21],
  [['sandbox'], 17],
];
const CONFIG_STEP = 20;

/** Lists the items that differ between both Pods' products, except those that `differences` account for. */
export function listProductChanges(
  edited: PodLife,
  original: PodLife,
  differences: readonly StepDifference[],
): ProductChange[] {
  const items = [
    ...diffItems(readSandbox(edited), readSandbox(original)),
    ...pairContainers(edited, original).flatMap(([container, before]) =>
      before
        ? [
            ...diffItems(readConfig(container), readConfig(before)),
            ...diffItems(readFiles(container, edited), readFiles(before, original)),
          ]
        : [],
    ),
  ];
  const covers = differences.flatMap(({ covers = [] }) => covers);
  // kubectl names a container after its Pod.
  if (edited.key !== original.key) covers.push('container name');
  return items
    .filter((item) => !matchesAny(item, covers))
    .map((item) => {
      const [, step = CONFIG_STEP, name = item.field] =
        meanings.find(([fields]) => matchesAny(item, fields)) ?? [];
      return { step, name, item };
    });
}

/** Returns the added and the removed items. An empty side is a product that its Pod didn't get. */
function diffItems(edited: readonly ProductItem[], original: readonly ProductItem[]): ChangedItem[] {
  if (edited.length === 0 || original.length === 0) return [];
  const isIn = (items: readonly ProductItem[], { field, value }: ProductItem): boolean =>
    items.some((other) => other.field === field && deepEqual(other.value, value));
  return [
    ...edited.filter((item) => !isIn(original, item)).map((item) => ({ ...item, isAdded: true })),
    ...original.filter((item) => !isIn(edited, item)).map((item) => ({ ...item, isAdded: false })),
  ];
}

/** Adds a step's remaining changes to its difference, or reports them alone if it has none. */
export function withProductChanges(
  difference: StepDifference | undefined,
  changes: readonly ProductChange[],
  { name }: PodLife,
): StepDifference | undefined {
  if (changes.length === 0 || difference?.isFailure) return difference;
  const names = [...new Set(changes.map((change) => change.name))];
  const lines = changes
    .toSorted((a, b) => Number(b.item.isAdded) - Number(a.item.isAdded))
    .map(({ item }) => `${item.isAdded ? '+' : '-'} ${item.field}: ${formatItemValue(item)}`);
  const excerpt = [...new Set(lines)];
  if (difference) {
    const detail = `${difference.detail ?? ''} ${formatChanged('Its', names)}, too.`.trim();
    return { ...difference, detail, excerpt };
  }
  return {
    title: formatChanged('Its', names.slice(0, 1)),
    summary: `${formatChanged(`${name}’s`, names)}.`,
    excerpt,
  };
}

/** Formats a clause such as "Its mounts change" or "Its /etc/hosts changes". */
function formatChanged(owner: string, names: readonly string[]): string {
  const isPlural = names.length > 1 || /^[\w ]+s$/.test(names[0] ?? '');
  return `${owner} ${formatList(names)} ${isPlural ? 'change' : 'changes'}`;
}
