import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

/** The longest that the client may go without a request, in microseconds. */
const PAUSE_MAX = 200_000;
/** So many requests in a row have to reach new Pods at the end. */
const LAST_REQUESTS = 20;

/** The slow shop was replaced while a client kept asking for it, and every request was answered. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const failed = (...messages: string[]) => messages.map((words) => ({ passed: false, words }));
  const pods = versionsOf<Pod>(events, 'pods/default/shop-');
  const requests = events
    .flatMap((event) =>
      event.kind === 'traffic.sent' && event.data.service === 'default/shop' ? event.data : [],
    )
    .sort((a, b) => a.sentAt - b.sentAt);
  const hasPause = requests.some(
    ({ sentAt }, index) => sentAt - (requests[index - 1]?.sentAt ?? sentAt) > PAUSE_MAX,
  );
  if (pods.length === 0) return failed('The shop has no Pods. Keep its Deployment.');
  if (!pods.some(({ status }) => status.containerStatuses?.[0]?.ready))
    return failed('The shop’s Pods never became ready. nginx listens on port 80, and serves the path /.');
  if (requests.length === 0 || hasPause)
    return failed('The client has to send 20 requests a second to the shop, during a whole rollout.');
  if (pods.some(({ spec }) => !String(spec.containers[0]?.command).includes('sleep 3;')))
    return failed('The shop needs its three seconds to start, so leave the command as it was.');

  const lost = requests.filter(({ outcome }) => outcome !== 'answered');
  if (lost.some(({ endpoint }) => !endpoint))
    return failed('For a while, the Service had no Pods at all. Keep the old Pods until new ones are ready.');
  const stopped = new Set(
    pods
      .filter(({ metadata }) => metadata.deletionTimestamp)
      .map(({ metadata }) => `default/${metadata.name}`),
  );
  const waitsBetweenPods = versionsOf<{ spec: { minReadySeconds?: number } }>(
    events,
    'deployments/default/shop',
  ).some(({ spec }) => spec.minReadySeconds);
  const messages = lost.map(({ endpoint }) => {
    if (stopped.has(endpoint?.pod ?? ''))
      return 'Requests went to old Pods that weren’t listening. Keep them listening until kube-proxy has removed their rules.';
    return waitsBetweenPods
      ? 'Requests went to new Pods that weren’t listening yet. minReadySeconds only slows the rollout down, and doesn’t hold requests back.'
      : 'Requests went to new Pods that weren’t listening yet. Why did those Pods count as ready?';
  });
  if (messages.length > 0) return failed(...new Set(messages));

  const versionOf = (request: (typeof requests)[number] | undefined): string | undefined =>
    pods.find(({ metadata }) => `default/${metadata.name}` === request?.endpoint?.pod)?.metadata.generateName;
  if (requests.slice(-LAST_REQUESTS).some((request) => versionOf(request) === versionOf(requests[0])))
    return failed(
      'The shop’s first Pods still get requests. Let a whole rollout happen while the client is running.',
    );
  return [
    {
      passed: true,
      words: `The shop was replaced, and all ${requests.length} requests were answered.`,
      outcome: 'the shop’s Pods are replaced, and **no request is lost**.',
    },
  ];
}

/** What the run wrote to the keys that start with this prefix, oldest first. */
const versionsOf = <T>(events: readonly TraceEvent[], prefix: string): T[] =>
  events.flatMap((event) =>
    event.kind === 'etcd.put' && event.data.key.startsWith(`/registry/${prefix}`)
      ? [event.data.value as T]
      : [],
  );
