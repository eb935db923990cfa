/** Compares each process's limits and privileges in an edited run and in the original (step 21). */
import type { OciSpec } from '#engine';
import type { ContainerLife } from '../../questions/pod-life.ts';
import { formatCount } from '../../wording/format-count.ts';
import { formatList } from '../../words.ts';
import { lowerFirst } from '../sentence.ts';
import { byContainer, except, type ItemMatcher, type StepComparison } from './difference.ts';
import { CGROUP_FIELDS, mountAt, SANDBOX_NAMESPACES, SANDBOX_SECURITY } from './product-changes.ts';

/** An exit within this many microseconds counts as part of the start. Step 22 reports later exits. */
const AT_ONCE_US = 1_000_000;

interface ProcessChange {
  readonly title: string;
  /** The rest of a sentence that starts with the container's name. */
  readonly predicate: string;
  /** The `Part` of step 21's drawing that shows the change. */
  readonly part: string;
  /** Matches the changed items that this accounts for (see product-changes.ts). */
  readonly covers?: readonly ItemMatcher[];
}

const namespaceOfType =
  (type: string): ItemMatcher =>
  ({ kind, value }) =>
    kind === 'namespace' && value.type === type;

/** Matches the files in a volume, whose owner and mode follow the Pod's user and group. */
const isVolumeFile: ItemMatcher = ({ kind }) => kind === 'file';

const RESOURCE_ITEMS = [...CGROUP_FIELDS, 'process.oomScoreAdj'];
/** What `privileged: true` changes besides the capabilities. */
const PRIVILEGED_ITEMS = [
  `${SANDBOX_SECURITY}.privileged`,
  'linux.devices',
  'linux.resources.devices',
  'linux.maskedPaths',
  'linux.readonlyPaths',
  mountAt('/sys', '/sys/fs/cgroup'),
  namespaceOfType('cgroup'),
];

type ProcessComparison = (edited: OciSpec, original: OciSpec) => ProcessChange | undefined;

function formatLimits({ linux: { resources } }: OciSpec): string {
  const { quota = 0, period } = resources.cpu;
  const bytes = resources.memory?.limit;
  return formatList([
    ...(quota > 0 && period ? [formatCount(quota / period, 'CPU')] : []),
    ...(bytes ? [`${Math.round(bytes / 2 ** 20)} MiB of memory`] : []),
  ]);
}

const compareResources: ProcessComparison = (edited, original) => {
  const limits = formatLimits(edited);
  if (limits && limits !== formatLimits(original))
    return {
      title: 'Linux enforces the limits',
      predicate: `may use at most ${limits}`,
      part: 'cgroup',
      covers: RESOURCE_ITEMS,
    };
  if ((edited.linux.resources.cpu.shares ?? 0) <= (original.linux.resources.cpu.shares ?? 0))
    return undefined;
  return {
    title: 'It gets a larger CPU share',
    predicate: `${limits ? '' : 'has no limit, but '}gets a larger share of the CPU when the node is busy`,
    covers: RESOURCE_ITEMS,
    part: 'cgroup',
  };
};

const compareUsers: ProcessComparison = ({ process: { user } }, { process: { user: before } }) => {
  if (user.uid === before.uid) return undefined;
  const predicate = `starts as user ${user.uid}`;
  return {
    title: `It ${predicate}`,
    predicate,
    part: 'privileges',
    covers: ['process.user.uid', `${SANDBOX_SECURITY}.runAsUser`, isVolumeFile],
  };
};

const comparePrivileges: ProcessComparison = ({ process }, { process: before }) => {
  const [part, covers] = ['privileges', ['process.capabilities']];
  const [capabilities = [], originalCapabilities = []] = [
    process.capabilities.bounding,
    before.capabilities.bounding,
  ];
  const [gained, lost] = [
    except(capabilities, originalCapabilities),
    except(originalCapabilities, capabilities),
  ];
  if (capabilities.length === 0 && lost.length > 0)
    return {
      title: 'It starts without privileges',
      predicate: 'starts without any of root’s privileges',
      part,
      covers,
    };
  if (gained.length + lost.length === 0) return undefined;
  if (capabilities.length === originalCapabilities.length)
    return {
      title: 'It has other privileges',
      predicate: `starts with ${formatList(gained)} instead of ${formatList(lost)}`,
      part,
      covers,
    };
  return {
    title: `It has ${capabilities.length > originalCapabilities.length ? 'more' : 'fewer'} privileges`,
    predicate: `starts with ${capabilities.length} of root’s privileges instead of ${originalCapabilities.length}`,
    part,
    covers,
  };
};

const compareGroups: ProcessComparison = ({ process: { user } }, { process: { user: before } }) => {
  const groups = except(user.additionalGids.map(String), before.additionalGids.map(String));
  if (groups.length === 0) return undefined;
  const predicate = `starts in the group${groups.length > 1 ? 's' : ''} ${formatList(groups)}`;
  return {
    title: 'It joins another group',
    predicate,
    part: 'privileges',
    covers: [
      'process.user.gid',
      'process.user.additionalGids',
      `${SANDBOX_SECURITY}.runAsGroup`,
      `${SANDBOX_SECURITY}.supplementalGroups`,
      isVolumeFile,
    ],
  };
};

/** Builds a comparison for a setting that the edit may have turned on. */
const whenTurnedOn =
  (isOn: (spec: OciSpec) => unknown, change: ProcessChange): ProcessComparison =>
  (edited, original) =>
    isOn(edited) && !isOn(original) ? change : undefined;

const processComparisons: readonly ProcessComparison[] = [
  compareUsers,
  comparePrivileges,
  whenTurnedOn(({ root }) => root.readonly, {
    title: 'Its files are read-only',
    predicate: 'can’t write to its image’s files',
    part: 'root',
    covers: ['root.readonly', mountAt('/etc/hostname', '/etc/resolv.conf')],
  }),
  compareResources,
  compareGroups,
  whenTurnedOn(({ linux }) => linux.namespaces.some(({ type }) => type === 'user'), {
    title: 'It has its own user IDs',
    predicate: 'has user IDs of its own, so its root isn’t the node’s root',
    covers: [
      'linux.uidMappings',
      'linux.gidMappings',
      `${SANDBOX_NAMESPACES}.usernsOptions`,
      namespaceOfType('user'),
    ],
    part: 'privileges',
  }),
  whenTurnedOn(({ linux }) => !linux.namespaces.some(({ type, path }) => type === 'pid' && !path), {
    title: 'It sees other processes',
    predicate: 'can see processes outside its container',
    covers: [namespaceOfType('pid')],
    part: 'namespaces',
  }),
  whenTurnedOn(({ linux }) => linux.seccomp, {
    title: 'Its system calls are filtered',
    predicate: 'may only make the system calls that a filter allows',
    covers: ['linux.seccomp', `${SANDBOX_SECURITY}.seccomp`],
    part: 'privileges',
  }),
  whenTurnedOn(({ process }) => process.noNewPrivileges, {
    title: 'It can’t gain privileges',
    predicate: 'can’t gain privileges after it has started',
    covers: ['process.noNewPrivileges'],
    part: 'privileges',
  }),
];

/** Returns the exit code of a container that always exited at once. Ignores successful init containers. */
function findEarlyExitCode({ starts, exits, isInit, wasStopped }: ContainerLife): number | undefined {
  const code = exits[0]?.data.exitCode;
  // The run may end between the last start and its exit, so allow one more start after several exits.
  const alwaysExits = exits.length === starts.length || exits.length > 1;
  const isEarly = exits.every(({ at }, index) => at - (starts[index]?.at ?? 0) < AT_ONCE_US);
  return alwaysExits && isEarly && !wasStopped && !(isInit && code === 0) ? code : undefined;
}

export const compareProcesses: StepComparison = byContainer((edited, original, { node }) => {
  const { label, oci, starts, failure } = edited;
  if (!oci) return undefined;
  if (starts.length === 0)
    return (
      failure && {
        title: 'The process can’t start',
        summary: `${node} can’t start the process of ${lowerFirst(label)}.`,
        isFailure: true,
        outlined: ['error'],
      }
    );
  const before = original?.oci;
  const changes = before ? processComparisons.flatMap((compare) => compare(oci, before) ?? []) : [];
  if (edited.spec.lifecycle?.postStart && !original?.spec.lifecycle?.postStart && edited.exits.length === 0)
    changes.push({ title: 'Its postStart hook runs', predicate: 'runs its postStart hook', part: 'process' });
  const covers = changes.flatMap(({ covers }) => covers ?? []);
  if (edited.spec.securityContext?.privileged) covers.push(...PRIVILEGED_ITEMS);
  const [first, ...others] = changes;
  const outlined = changes.map(({ part }) => part);
  const detail =
    others.length > 0 ? `It also ${formatList(others.map(({ predicate }) => predicate))}.` : undefined;
  const exitCode = findEarlyExitCode(edited);
  if (exitCode === undefined)
    return first && { title: first.title, summary: `${label} ${first.predicate}.`, detail, outlined, covers };
  if (failure?.reason === 'OOMKilled')
    return {
      title: 'It runs out of memory',
      summary: `${label} needs more memory than it may use, so Linux kills it at once.`,
      outlined: ['cgroup', 'process'],
      covers,
    };
  // Don't say that nginx starts if its container runs some other program.
  if (!first && (edited.spec.command || edited.spec.args))
    return {
      title: 'The command exits at once',
      summary: `The command in the container ${edited.spec.name} exits at once, with code ${exitCode}.`,
      outlined: ['process'],
    };
  return {
    title: first
      ? `${first.title}, and ${first.title.startsWith('It ') ? '' : 'it '}exits`
      : `${edited.spec.name} exits at once`,
    summary: `${label} ${first?.predicate ?? 'starts'}, and exits at once with code ${exitCode}.`,
    detail,
    outlined: [...outlined, 'process'],
    covers,
  };
});
