/** Counts the requests that the server has answered, for /metrics. Source: k8s.io/apiserver/pkg/endpoints/metrics. */
import type { RequestInfo } from './request-info.ts';

/** Request counts for metrics. A key is the status code, resource, verb and so on, joined by line breaks. */
export type RequestTotals = Map<string, number>;

export function countRequest(totals: RequestTotals, info: RequestInfo, code: number): void {
  const { group, resource, subresource, verb, version, namespace, name, isResourceRequest } = info;
  if (!isResourceRequest) return;
  const scope = name ? 'resource' : namespace ? 'namespace' : 'cluster';
  const labels = `${code}\n${group}\n${resource}\n${scope}\n${subresource}\n${verb}\n${version}`;
  totals.set(labels, (totals.get(labels) ?? 0) + 1);
}
