/**
 * Handles non-resource paths, such as discovery, health checks and /version.
 * Source: k8s.io/apiserver/pkg/server/{handler.go,routes}, kube-aggregator pkg/apiserver.
 */

import { KUBERNETES_VERSION, MINOR_VERSION } from '../../api/kubernetes-version.ts';
import { SERVICE_ACCOUNT_ISSUER } from '../auth/token-issuer.ts';
import type { RequestContext } from '../request/request-context.ts';
import { methodNotAllowed, type NonResourceResponse, noSuchPath } from '../responses.ts';
import { AGGREGATED_DISCOVERY_TYPE, apiVersions, Discovery, wantsAggregated } from './discovery.ts';
import { answerHealthCheck, healthChecks } from './health.ts';
import { formatMetrics, METRICS_TYPE } from './metrics.ts';
import { listServedResources } from './served-by.ts';

const SERVER_ADDRESS = '172.18.0.2:6443';
const TEXT = 'text/plain; charset=utf-8';

const version = {
  major: '1',
  minor: `${MINOR_VERSION}`,
  emulationMajor: '1',
  emulationMinor: `${MINOR_VERSION}`,
  minCompatibilityMajor: '1',
  minCompatibilityMinor: `${MINOR_VERSION - 1}`,
  gitVersion: `v${KUBERNETES_VERSION}`,
  gitCommit: '0000000',
  gitTreeState: 'clean',
  buildDate: '1970-01-01T00:00:00Z',
  goVersion: 'go1.26.8',
  compiler: 'gc',
  platform: 'linux/amd64',
};

export async function serveNonResourcePath({
  request,
  server,
}: RequestContext): Promise<NonResourceResponse> {
  const { method, path, headers = {} } = request;
  const discovery = new Discovery(listServedResources(server));
  const bare = path.replace(/\/+$/, '') || '/';
  const [, first = '', ...segments] = bare.split('/');
  const [second, third] = segments;
  if (first === 'api' || first === 'apis') {
    const answer = first === 'api' ? coreDiscovery(discovery, segments) : groupDiscovery(discovery, segments);
    // kube-aggregator serves /apis and /apis/GROUP for any HTTP method. The other paths only allow GET.
    if (method !== 'GET' && (first === 'api' || third !== undefined)) throw methodNotAllowed();
    if (second !== undefined || !wantsAggregated(headers.accept ?? '')) return answer;
    return {
      status: 200,
      body: discovery.aggregated(first === 'api'),
      contentType: AGGREGATED_DISCOVERY_TYPE,
    };
  }
  const document = fixedDocuments[bare];
  if (document) {
    if (method !== 'GET') throw methodNotAllowed();
    return { status: 200, body: document };
  }
  if (bare === '/metrics')
    return { status: 200, body: formatMetrics(server.requestTotals), contentType: METRICS_TYPE };
  if (bare === '/') return { status: 200, body: { paths: rootPaths(discovery) } };
  if (first === 'openapi') {
    const { serveOpenApi } = await server.sim.load(() => import('../open-api/answers.ts'));
    return (await serveOpenApi(server, request)) ?? pageNotFound;
  }
  const checked = await answerHealthCheck(request, server.sim);
  return checked ? { ...checked, contentType: TEXT } : pageNotFound;
}

const pageNotFound: NonResourceResponse = { status: 404, body: '404 page not found\n', contentType: TEXT };

function coreDiscovery(discovery: Discovery, segments: readonly string[]): NonResourceResponse {
  if (segments.length === 0) return { status: 200, body: apiVersions(SERVER_ADDRESS) };
  return resourceList(segments.length === 1 && discovery.resourceList(segments.join('/')));
}

function groupDiscovery(discovery: Discovery, segments: readonly string[]): NonResourceResponse {
  const [name] = segments;
  if (name === undefined) return { status: 200, body: discovery.groupList() };
  if (!discovery.hasGroup(name)) return pageNotFound;
  if (segments.length === 1) return { status: 200, body: discovery.group(name) };
  return resourceList(segments.length === 2 && discovery.resourceList(segments.join('/')));
}

function resourceList(body: unknown): NonResourceResponse {
  if (!body) throw noSuchPath();
  return { status: 200, body };
}

const openId = {
  issuer: SERVICE_ACCOUNT_ISSUER,
  jwks_uri: `https://${SERVER_ADDRESS}/openid/v1/jwks`,
  response_types_supported: ['id_token'],
  subject_types_supported: ['public'],
  id_token_signing_alg_values_supported: ['RS256'],
};

const fixedDocuments: Readonly<Record<string, object>> = {
  '/version': version,
  '/.well-known/openid-configuration': openId,
  '/openid/v1/jwks': { keys: [] },
};

function rootPaths(discovery: Discovery): string[] {
  const groups = discovery.groupVersions.filter((each) => each !== 'v1');
  const names = new Set(groups.map((each) => each.split('/')[0] as string));
  const more = [
    'apis/',
    'flagz',
    'metrics',
    'metrics/slis',
    'openapi/v2',
    'openapi/v3',
    'openapi/v3/',
    'statusz',
  ];
  const checks = Object.entries(healthChecks).flatMap(([kind, names]) => [
    kind,
    ...names.map((name) => `${kind}/${name}`),
  ]);
  const api = ['api', 'api/v1', 'apis', ...[...names, ...groups].map((name) => `apis/${name}`)];
  const paths = [...api, ...more, ...checks].map((path) => `/${path}`);
  return [...paths, ...Object.keys(fixedDocuments)].sort();
}
