/** Serves /healthz, /livez and /readyz. Source: k8s.io/apiserver/pkg/server/healthz. */
import type { ApiRequest } from '../../api/client/client.ts';
import { goQuote } from '../../api/encoding/go-quote.ts';
import { ownValue } from '../../api/own-value.ts';
import { runningMembers } from '../../etcd/members/running.ts';
import type { Simulation } from '../../sim/simulation.ts';

const hooks = [
  ...['start-apiserver-admission-initializer', 'generic-apiserver-start-informers'],
  ...['priority-and-fairness-config-consumer', 'priority-and-fairness-filter'],
  ...['storage-object-count-tracker-hook', 'start-apiextensions-informers'],
  ...['start-apiextensions-controllers', 'crd-informer-synced', 'start-system-namespaces-controller'],
  ...['peer-endpoint-reconciler-controller', 'start-cluster-authentication-info-controller'],
  ...[
    'start-kube-apiserver-identity-lease-controller',
    'start-kube-apiserver-identity-lease-garbage-collector',
  ],
  ...['storage-readiness', 'start-legacy-token-tracking-controller', 'start-service-ip-repair-controllers'],
  ...['rbac/bootstrap-roles', 'scheduling/bootstrap-system-priority-classes'],
  ...['priority-and-fairness-config-producer', 'bootstrap-controller'],
  ...['start-kubernetes-service-cidr-controller', 'start-kube-aggregator-informers'],
  ...['apiservice-status-local-available-controller', 'apiservice-status-remote-available-controller'],
  ...['apiservice-registration-controller', 'apiservice-discovery-controller'],
  'kube-apiserver-autoregistration',
].map((name) => `poststarthook/${name}`);
const lastChecks = [
  ...['autoregister-completion', 'poststarthook/apiservice-openapi-controller'],
  'poststarthook/apiservice-openapiv3-controller',
];

const livenessChecks = ['ping', 'log', 'loopback-serving-certificate', 'etcd', ...hooks, ...lastChecks];

export const healthChecks: Readonly<Record<string, readonly string[]>> = {
  healthz: livenessChecks,
  livez: livenessChecks,
  readyz: ['ping', 'log', 'etcd', 'etcd-readiness', 'informer-sync', ...hooks, ...lastChecks, 'shutdown'],
};

/** Answers a health request, or returns undefined for an unknown check. Only the etcd checks can fail. */
export async function answerHealthCheck(
  { path, query = {}, repeatedQuery = {} }: ApiRequest,
  sim: Simulation,
): Promise<{ readonly status: number; readonly body: string } | undefined> {
  const [, kind = '', ...rest] = path.split('/');
  const checks = ownValue(healthChecks, kind);
  if (!checks) return undefined;
  const check = rest.join('/');
  if (check !== '' && !checks.includes(check)) return undefined;
  const excluded = repeatedQuery.exclude ?? (query.exclude === undefined ? [] : [query.exclude]);
  const etcdChecks = (check ? [check] : checks).filter(
    (name) => name.startsWith('etcd') && !excluded.includes(name),
  );
  const members = runningMembers(sim).operator?.members;
  const fails = members !== undefined && etcdChecks.length > 0 && !(await members.isHealthy());
  if (!fails && (check !== '' || query.verbose === undefined)) return { status: 200, body: 'ok' };
  const timedOut = 'internal server error: error getting data from etcd: context deadline exceeded\n';
  if (check !== '') return { status: 500, body: timedOut };
  const lines = checks.map((name) =>
    fails && etcdChecks.includes(name)
      ? `[-]${name} failed: reason withheld`
      : `[+]${name} ${excluded.includes(name) ? 'excluded: ' : ''}ok`,
  );
  const unknown = excluded.filter((name) => !checks.includes(name)).sort();
  if (unknown.length > 0) {
    const names = unknown.map((name) => goQuote(name)).join(', ');
    lines.push(`warn: some health checks cannot be excluded: no matches for ${names}`);
  }
  lines.push(`${kind} check ${fails ? 'failed' : 'passed'}\n`);
  return { status: fails ? 500 : 200, body: lines.join('\n') };
}
