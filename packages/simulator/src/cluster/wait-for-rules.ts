/**
 * Decides whether the kubectl prompt should wait before it runs a command. On a real cluster, kube-proxy
 * syncs its rules and a kubelet finishes starting while you type. Here, the clock stands still during that
 * time.
 */
import { type Micros, seconds } from '../sim/time.ts';
import type { Trace } from '../trace/trace.ts';

/** How long the prompt waits. This covers both kube-proxy's sync interval and a kubelet's startup. */
export const RULES_WAIT = '2s';

const CONNECTS = /\b(curl|wget|nc|exec|run|iptables-save)\b/;
const SERVICE_KEY = /^\/registry\/(services\/specs|endpointslices)\//;

/** Whether a command may connect to a Service, within 1.5 s of a change to a Service or an EndpointSlice. */
export function shouldWaitForKubeProxy(
  line: string,
  { events }: Pick<Trace, 'events'>,
  now: Micros,
): boolean {
  if (!CONNECTS.test(line)) return false;
  const change = events.findLast(
    ({ kind, data }) => (kind === 'etcd.put' || kind === 'etcd.deleted') && SERVICE_KEY.test(data.key),
  );
  return change !== undefined && now - change.at < seconds(1.5);
}

const ASKS_KUBELET = /\b(logs|exec|attach|cp|port-forward)\b/;

/** Whether a command such as `logs` may connect to a kubelet, within 2 s of any kubelet's start. */
export function shouldWaitForKubelet(line: string, { events }: Pick<Trace, 'events'>, now: Micros): boolean {
  const start = ASKS_KUBELET.test(line) && events.findLast(({ kind }) => kind === 'kubelet.started');
  return Boolean(start && now - start.at < seconds(2));
}
