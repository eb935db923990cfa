import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

const SECONDS_MAX = 120;
const UNREACHABLE = 'node.kubernetes.io/unreachable';

const failed = (words: string): CheckResult[] => [{ passed: false, words }];

const isReady = ({ status }: Pod): boolean =>
  status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') ?? false;

/** Whether the Pods outlasted the network failure, and how soon after the node's death others took their place. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const faults = events.filter((event): event is TraceEvent<'fault.began'> => event.kind === 'fault.began');
  const death = faults.findLast(({ data }) => 'component' in data);
  if (!death || !('component' in death.data) || !faults.some(({ data }) => 'node' in data))
    return failed('Keep both failures in the program: first the network, and then the machine.');
  const node = death.data.component;
  const versions = events.flatMap((event) =>
    event.kind === 'etcd.put' && event.data.key.startsWith('/registry/pods/')
      ? [{ at: event.at, pod: event.data.value as Pod }]
      : [],
  );
  const before = versions.filter(({ at }) => at <= death.at).map(({ pod }) => pod);
  if (before.some(({ metadata }) => metadata.deletionTimestamp))
    return failed(
      'Pods were evicted during the short network failure. They have to tolerate the taint for longer.',
    );
  const lost = new Map(
    before.filter(({ spec }) => spec.nodeName === node).map((pod) => [pod.metadata.uid, pod]),
  );
  if (lost.size === 0) return failed(`No Pod was on ${node} when it died. Let the scheduler use both nodes.`);
  if (events.some((event) => event.at >= death.at && isChangeByHand(event)))
    return failed("You changed the cluster after the node died. It has to recover while you're asleep.");

  const old = new Set(before.map(({ metadata }) => metadata.uid));
  const readyAt = new Map<string | undefined, number>();
  for (const { at, pod } of versions)
    if (!old.has(pod.metadata.uid) && isReady(pod) && !readyAt.has(pod.metadata.uid))
      readyAt.set(pod.metadata.uid, at);
  const seconds = Math.floor(
    (([...readyAt.values()][lost.size - 1] ?? Number.POSITIVE_INFINITY) - death.at) / 1e6,
  );
  if (seconds >= SECONDS_MAX)
    return failed(`The Pods weren't back after two minutes. ${whyNot([...lost.values()])}`);
  return [
    {
      passed: true,
      words: `The Pods outlasted the network failure, and were replaced ${seconds} s after the node died.`,
      outcome: `the Pods outlast the network failure, and **new ones are ready ${seconds} seconds** after the node dies.`,
    },
  ];
}

const isChangeByHand = (event: TraceEvent): boolean =>
  event.kind === 'request.sent' && event.actor === 'kubectl' && event.data.method !== 'GET';

function whyNot([pod]: readonly Pod[]): string {
  const tolerations = (pod?.spec.tolerations ?? []).filter(({ effect }) => !effect || effect === 'NoExecute');
  const seconds = tolerations.find(({ key }) => !key || key === UNREACHABLE)?.tolerationSeconds;
  if (seconds === undefined) return 'A toleration without tolerationSeconds lasts forever.';
  if (tolerations.some(({ tolerationSeconds = seconds }) => tolerationSeconds < seconds))
    return `A silent node's taint is ${UNREACHABLE}, and they still tolerate that one for ${seconds} s.`;
  return `They tolerate the taint for ${seconds} s, and the taint itself takes almost a minute to arrive.`;
}
