import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The phone book gets the Pod's address within a second of the API server. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const puts = events.filter((event) => event.kind === 'etcd.put');
  const pods = puts.flatMap(({ at, data }) =>
    data.key.startsWith('/registry/pods/') ? [{ at, pod: data.value as Pod }] : [],
  );
  const known = pods.find(({ pod }) => pod.metadata.name === 'shop' && pod.status.podIP);
  const address = known?.pod.status.podIP;
  const entry = puts.findLast(({ data }) => data.key === '/registry/configmaps/default/phone-book');
  const says = (entry?.data.value as { data?: { shop?: string } } | undefined)?.data?.shop;
  const late = ((entry?.at ?? Number.POSITIVE_INFINITY) - (known?.at ?? 0)) / 1e6;
  const whose = pods.find(({ pod }) => pod.status.podIP === says)?.pod.metadata.name;
  const right = says !== undefined && says === address;
  return [
    {
      passed: right,
      words: right
        ? 'The phone book has shop’s address.'
        : says === undefined
          ? 'The phone book has no entry for shop yet.'
          : says === known?.pod.status.hostIP
            ? `${says} is the node’s address. shop has its own, in status.podIP.`
            : whose
              ? `${says} belongs to the Pod “${whose}”. You need shop’s address.`
              : says === 'undefined'
                ? 'The entry says “undefined”. You read status.podIP before the kubelet had reported it.'
                : `The entry says “${says}”, which isn’t an address.`,
      outcome: `the phone book gets shop’s address, **${address}**, within a second of the API server.`,
    },
    {
      passed: late <= 1,
      words:
        late <= 1
          ? 'You saved the entry without any extra delay.'
          : `The API server knew the address ${Math.round(late)} s before you saved it. A Pod gets its address before its init containers are done, so don’t wait for them.`,
    },
  ];
}
