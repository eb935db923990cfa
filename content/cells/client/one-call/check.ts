import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

const LATE_MICROS = 50_000;

/** The ConfigMap comes right after the Pod is ready, and whoever found that out had one connection for it. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const putAt = (key: string, isMeant: (value: string) => boolean = () => true): number | undefined =>
    events.find(
      ({ kind, data }) => kind === 'etcd.put' && data.key === key && isMeant(JSON.stringify(data.value)),
    )?.at;
  const readyAt = putAt('/registry/pods/default/nginx', (pod) => /"type":"Ready","status":"True"/.test(pod));
  const toldAt = putAt('/registry/configmaps/default/nginx-is-ready');
  const looked = new Set(
    events.flatMap((event) =>
      event.kind === 'request.sent' &&
      (event.actor === 'kubectl' || event.actor === 'program') &&
      event.data.method === 'GET' &&
      event.data.path.includes('/pods')
        ? [event.data.connection]
        : [],
    ),
  );
  return [
    promptness(readyAt, toldAt),
    {
      passed: looked.size === 1,
      words:
        looked.size === 1
          ? 'You used a single connection to wait for nginx.'
          : looked.size === 0
            ? "The program didn't ask the API server about the Pod. cluster.until only works in this book, so use kubectl or a watch instead."
            : `The program opened ${looked.size} connections to look at the Pod. Ask once, and stay on the line.`,
      outcome: 'the program finds out that nginx is ready over **one connection**.',
    },
  ];
}

function promptness(readyAt: number | undefined, toldAt: number | undefined): CheckResult {
  if (toldAt === undefined)
    return {
      passed: false,
      words: "The ConfigMap nginx-is-ready wasn't created. Leave that part of the program as it is.",
    };
  if (readyAt === undefined || toldAt < readyAt)
    return { passed: false, words: 'You created the ConfigMap before nginx was ready.' };
  const late = toldAt - readyAt;
  const milliseconds = Math.round(late / 1000).toLocaleString('en-US');
  return {
    passed: late <= LATE_MICROS,
    words:
      late <= LATE_MICROS
        ? `You created the ConfigMap ${milliseconds} ms after nginx was ready.`
        : `You created the ConfigMap ${milliseconds} ms after nginx was ready. It should be 50 ms or less.`,
  };
}
