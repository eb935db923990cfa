/** Serves /metrics, with only the request counter. Source: k8s.io/apiserver/pkg/endpoints/metrics. */
import type { RequestTotals } from '../request/request-totals.ts';

export const METRICS_TYPE = 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores';

/** Formats the request counters in Prometheus's text format. */
export function formatMetrics(totals: RequestTotals): string {
  const name = 'apiserver_request_total';
  const lines = [...totals].map(([key, count]) => `${name}{${labelsOf(key)}} ${count}`).sort();
  return [
    `# HELP ${name} [STABLE] Counter of apiserver requests broken out for each verb, dry run value, group, version, resource, scope, component, and HTTP response code.`,
    `# TYPE ${name} counter`,
    ...lines,
    '',
  ].join('\n');
}

const methods: Readonly<Record<string, string>> = { create: 'POST', update: 'PUT' };

function labelsOf(key: string): string {
  const [code, group, resource, scope, subresource, verb = '', version] = key.split('\n');
  const of = `group="${group}",resource="${resource}",scope="${scope}",subresource="${subresource}"`;
  const shown = methods[verb] ?? verb.toUpperCase();
  return `code="${code}",component="apiserver",dry_run="",${of},verb="${shown}",version="${version}"`;
}
