import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';
import { ofKind, PODS } from '../../../../src/explain/questions/run.ts';

const COMMAND = 'sh -c while true; do echo "order $RANDOM" >> /logs/orders.log sleep 4 done';

const failed = (words: string): CheckResult[] => [{ passed: false, words }];

const ordersIn = (text = ''): string[] => text.match(/order \d+/g) ?? [];

/** Whether kubectl logs has shown the shop's own orders, whose numbers are random. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const pod = ofKind(events, 'etcd.put').findLast(({ data }) => data.key === `${PODS}default/shop`)?.data
    .value as Pod | undefined;
  const shop = pod?.spec.containers.find(({ name }) => name === 'shop');
  if (!pod || !shop) return failed('Keep the name shop, for the Pod and for its container.');
  if ([...(shop.command ?? []), ...(shop.args ?? [])].join(' ').replace(/\s+/g, ' ').trim() !== COMMAND)
    return failed("You changed the shop's command. Put it back, and get the orders out of the file.");
  if (pod.status.conditions?.some(({ type, status }) => type === 'Initialized' && status === 'False'))
    return failed("The shop hasn't started, because it waits for an init container to finish.");
  const down = pod.status.containerStatuses?.find(
    ({ state, restartCount }) => !state?.running || restartCount > 0,
  );

  const outputOf = (part: string): string | undefined =>
    ofKind(events, 'command.finished').findLast(({ data }) => data.line.includes(part))?.data.stdout;
  // If the file is a link, the orders are in the shop's own log.
  const ownLog = ofKind(events, 'log.read').findLast(({ data }) => data.container === 'shop')?.data.log;
  const taken = ordersIn(outputOf('-- cat ') ?? ownLog?.lastLines.join('\n'));
  const shown = ordersIn(outputOf('logs shop'));
  if (down)
    return failed(
      `The container ${down.name} isn't staying up. Check its image, and give it a command that keeps running.`,
    );
  if (taken.length < 2)
    return failed(
      "The shop's orders don't arrive. It has to run, and to be able to write to /logs/orders.log.",
    );
  if (shown.length === 0) return failed(`kubectl logs shows no orders. ${whyNone(pod)}`);
  const missing = taken.filter((order) => !shown.includes(order));
  if (missing.length === taken.length)
    return failed("The log has orders, but they aren't the ones in the shop's file.");
  if (missing.length > 0)
    return failed(`The log lacks ${missing[0]}. Print the file from its start, and then each new line.`);
  const count = (orders: readonly string[], order: string): number =>
    orders.filter((each) => each === order).length;
  const repeated = taken.find((order) => count(shown, order) > count(taken, order));
  if (repeated) return failed(`The log has ${repeated} more than once. Print only the lines that are new.`);
  return [
    {
      passed: true,
      words: "kubectl logs shows each of the shop's orders once.",
      outcome: "**kubectl logs shows the orders**, and the shop's command is unchanged.",
    },
  ];
}

function whyNone({ spec: { containers, initContainers = [] } }: Pod): string {
  const shop = containers.find(({ name }) => name === 'shop');
  const others = [...containers, ...initContainers].filter((each) => each !== shop);
  if (others.length === 0) return "They're in a file, and no container prints them.";
  const volume = shop?.volumeMounts?.find(({ mountPath }) => mountPath.startsWith('/logs'))?.name;
  return others.some(({ volumeMounts }) => volumeMounts?.some(({ name }) => name === volume))
    ? "Check the new container's command, and the file's path in that container."
    : "The new container can't see the file, because it doesn't mount the shop's volume.";
}
