/** Replaces a recording's random values, such as generated Pod names, with those of the engine's run. */
import type { Cluster, Pod } from '#engine';
import { entriesOf, type Recording } from './recording.ts';

type PodVersion = Partial<Pick<Pod, 'metadata' | 'status'>> & { readonly name?: unknown };

function versionsOf(
  recording: Recording,
  { trace }: Cluster,
): [recorded: PodVersion[], actual: PodVersion[]] {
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

/** Pairs each recorded value that `pick` returns with the engine's, in order of first appearance. */
function pairValues(
  [recorded, actual]: readonly [PodVersion[], PodVersion[]],
  pick: (version: PodVersion) => string | undefined,
): [string, string][] {
  const valuesIn = (versions: PodVersion[]) => [...new Set(versions.flatMap((each) => pick(each) || []))];
  const engineValues = valuesIn(actual);
  return valuesIn(recorded).map((value, index) => [value, engineValues[index] ?? value]);
}

function replaceValues<T>(part: T, pairs: readonly [string, string][]): T {
  if (pairs.length === 0) return part;
  const replacements = new Map(pairs);
  const values = new RegExp(
    `(${[...replacements.keys()].join('|').replaceAll('.', '\\.')})(?![0-9a-z])`,
    'g',
  );
  return JSON.parse(JSON.stringify(part).replace(values, (value) => replacements.get(value) ?? value));
}

/** Replaces generated Pod names in `part` with the engine's, matching the Pods in order of creation. */
export const withEngineNames = <T>(part: T, recording: Recording, cluster: Cluster): T =>
  replaceValues(
    part,
    pairValues(versionsOf(recording, cluster), ({ metadata }) => metadata?.generateName && metadata.name),
  );

/** Replaces the Pod names, IP addresses, UIDs and container IDs in a recorded command with the engine's. */
export function withEngineValues<T>(command: T, recording: Recording, cluster: Cluster): T {
  const named = withEngineNames(recording, recording, cluster);
  const [recorded, actual] = versionsOf(named, cluster);
  const picks: ((version: PodVersion) => string | undefined)[] = [
    ({ status }) => status?.podIP,
    ({ metadata }) => metadata?.uid,
    ({ status }) => status?.containerStatuses?.[0]?.containerID?.replace('containerd://', ''),
  ];
  const pairs = [...new Set(recorded.map(({ name }) => name))].flatMap((name) => {
    const ofPod = (versions: PodVersion[]) => versions.filter((version) => version.name === name);
    return picks.flatMap((pick) => pairValues([ofPod(recorded), ofPod(actual)], pick));
  });
  return replaceValues(withEngineNames(command, recording, cluster), pairs);
}
