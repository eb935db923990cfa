/**
 * Like a real cluster, a new one has no metrics-server, so `kubectl top` fails. The textbook's kubectl prompt
 * installs metrics-server the first time that a reader types `top`.
 */
import type { Trace } from '../trace/trace.ts';

const NAME = 'v1beta1.metrics.k8s.io';
/** Matches `kubectl top nodes` and `kubectl top pods`, with any flags before or after `top`. */
const TOP = /^(kubectl |k )?(-\S+ ([^-\s]\S* )?)*top (\S+ )*(no|nodes?|po|pods?)( |$)/;

/** How long to wait after installing metrics-server, which needs two samples taken 15 seconds apart. */
export const METRICS_WAIT = '31s';

export const METRICS_NOTE =
  'kubectl top needs metrics-server, so the prompt installed it and waited half a minute for its first measurements. On this page, every server uses 4Mi of memory.\n';

/** The APIService of metrics-server. The controller manager starts the server when this object is created. */
export const metricsManifest: string = `apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: ${NAME}
spec:
  group: metrics.k8s.io
  groupPriorityMinimum: 100
  insecureSkipTLSVerify: true
  service:
    name: metrics-server
    namespace: kube-system
  version: v1beta1
  versionPriority: 100
`;

/** Whether a line runs `kubectl top` on a cluster that has never had metrics-server. */
export function needsMetricsServer(line: string, { events }: Pick<Trace, 'events'>): boolean {
  const commands = line
    .split(/[;|&(\n]|\b(?:do|then|watch)\b/)
    .map((text) => text.trim().split(/\s+/).join(' '));
  if (!commands.some((command) => TOP.test(command) && !/ (--help|-h)\b/.test(command))) return false;
  return !events.some(({ kind, data }) => kind === 'etcd.put' && data.key.endsWith(`/${NAME}`));
}
