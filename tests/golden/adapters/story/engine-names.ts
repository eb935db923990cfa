/** Replaces what chance decided in a recording with what it decided in the engine's run. */
import type { Cluster, Pod } from '#engine';
import { entriesOf, type Recording } from './recording.ts';

type Version = Partial<Pick<Pod, 'metadata' | 'status'>> & { readonly name?: unknown };

function versionsOf(recording: Recording, { trace }: Cluster): [recorded: Version[], own: Version[]] {
  return [
    entriesOf(recording, 'watch-event').map((entry) => ({
      ...entry,
      name: entry['name'],
      ...(entry['object'] as Pod),
    })),
    trace
      .ofKind('etcd.put')
      .map(({ data }) => data.value as Pod)
      .flatMap((pod) => (pod.kind === 'Pod' ? { ...pod, name: pod.metadata.name } : [])),
  ];
}

/** Pairs the values that `pick` finds, in the order in which they first appear. */
function paired(
  [recorded, own]: readonly [Version[], Version[]],
  pick: (version: Version) => string | undefined,
): [string, string][] {
  const valuesIn = (versions: Version[]) => [...new Set(versions.flatMap((each) => pick(each) || []))];
  const made = valuesIn(own);
  return valuesIn(recorded).map((value, index) => [value, made[index] ?? value]);
}

function replaced<T>(part: T, pairs: readonly [string, string][]): T {
  if (pairs.length === 0) return part;
  const own = new Map(pairs);
  const values = new RegExp(`(${[...own.keys()].join('|').replaceAll('.', '\\.')})(?![0-9a-z])`, 'g');
  return JSON.parse(JSON.stringify(part).replace(values, (value) => own.get(value) ?? value));
}

/** Pods with generated names are matched in the order in which they were created. */
export const withEngineNames = <T>(part: T, recording: Recording, cluster: Cluster): T =>
  replaced(
    part,
    paired(versionsOf(recording, cluster), ({ metadata }) => metadata?.generateName && metadata.name),
  );

/** Also the addresses, uids and container ids of the Pods, which someone copied into a command. */
export function withEngineValues<T>(command: T, recording: Recording, cluster: Cluster): T {
  const named = withEngineNames(recording, recording, cluster);
  const [recorded, own] = versionsOf(named, cluster);
  const picks: ((version: Version) => string | undefined)[] = [
    ({ status }) => status?.podIP,
    ({ metadata }) => metadata?.uid,
    ({ status }) => status?.containerStatuses?.[0]?.containerID?.replace('containerd://', ''),
  ];
  const pairs = [...new Set(recorded.map(({ name }) => name))].flatMap((name) => {
    const ofPod = (versions: Version[]) => versions.filter((version) => version.name === name);
    return picks.flatMap((pick) => paired([ofPod(recorded), ofPod(own)], pick));
  });
  return replaced(withEngineNames(command, recording, cluster), pairs);
}
