import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

const names = ['one', 'two', 'three', 'four'];

/** All four Pods run, the node had to fetch their image, and it asked the registry for the tag latest, once. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const pods = podsOf(events);
  const idle = names.filter((name) => pods.get(name)?.status.phase !== 'Running');
  const tags = events.flatMap((event) =>
    event.kind === 'registry.requested' && event.step === 19 && event.data.method === 'HEAD'
      ? [/manifests\/([^?]+)/.exec(event.data.uri)?.[1] ?? '']
      : [],
  );
  return [
    {
      passed: idle.length === 0,
      words: idle.length === 0 ? 'All four Pods are running.' : whyIdle(idle, pods),
    },
    {
      passed: tags.join() === 'latest',
      words: about(tags, pods),
      outcome: 'all four Pods run, and the node asks for the digest **only once**.',
    },
  ];
}

function podsOf(events: readonly TraceEvent[]): Map<string, Pod> {
  const pods = new Map<string, Pod>();
  for (const event of events) {
    const name = 'key' in event.data ? String(event.data.key).replace('/registry/pods/default/', '') : '';
    if (event.kind === 'etcd.put' && names.includes(name)) pods.set(name, event.data.value as Pod);
  }
  return pods;
}

function whyIdle(idle: readonly string[], pods: ReadonlyMap<string, Pod>): string {
  const reasons = idle.map((name) => pods.get(name)?.status.containerStatuses?.[0]?.state?.waiting?.reason);
  return reasons.includes('ErrImageNeverPull')
    ? `These Pods are stuck in ErrImageNeverPull: ${idle.join(', ')}. With Never, the node doesn’t download the image even once.`
    : `These Pods aren’t running yet: ${idle.join(', ')}.`;
}

function about(tags: readonly string[], pods: ReadonlyMap<string, Pod>): string {
  if (tags.join() === 'latest') return 'The node asked the registry once.';
  if (tags.length === 1)
    return `The node asked once, but for the tag ${tags[0]}. Keep latest, and set the pull policy yourself.`;
  if (tags.length === 0)
    return 'The node never asked the registry. It should start out without the image, and ask once.';
  const asked = `The node asked the registry ${tags.length} times`;
  if (new Set(tags).size > 1)
    return `${asked}, because the Pods use ${new Set(tags).size} different tags. Use latest for all four.`;
  const policies = [...pods.values()].map(({ spec }) => spec.containers[0]?.imagePullPolicy);
  return policies.includes('Always')
    ? `${asked} about the tag ${tags[0]}. With the pull policy Always, it asks every time, and that’s the default for latest.`
    : `${asked}. All the Pods started at once, before the node had the image. Wait until the first one is running before you create the others.`;
}
