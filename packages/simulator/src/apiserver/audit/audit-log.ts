/**
 * Builds the audit log's events for each stage of a request, as the audit policy specifies.
 * Source: k8s.io/apiserver/pkg/apis/audit/v1/types.go, pkg/audit/policy/checker.go, pkg/audit/request.go.
 */

import type { ApiResponse } from '../../api/client/client.ts';
import type { ApiStatus } from '../../api/status.ts';
import type { AuditPolicy, AuditRule } from '../../api/types/audit-v1.ts';
import { rfc3339Micro } from '../../sim/time.ts';
import { userInfoOf } from '../admission/request-parts.ts';
import type { Auditor, RequestContext } from '../request/request-context.ts';

const CLIENT_ADDRESS = '172.18.0.1';

export function createAuditor(policy: AuditPolicy, context: RequestContext): Auditor {
  const { server, info, request, user } = context;
  const rule = policy.rules.find((each) => matches(each, context));
  const level = rule?.level ?? 'None';
  if (level === 'None') return () => undefined;
  const omitted = [...(policy.omitStages ?? []), ...(rule?.omitStages ?? [])];
  const auditID = server.sim.random('audit').uuid();
  const requestReceivedTimestamp = rfc3339Micro(server.sim.now);
  const logsRequest = level !== 'Metadata';
  const objectOf = logsRequest ? captureRequestObject(context) : () => undefined;
  const query = Object.entries(request.query ?? {}).map(
    ([name, value]) => `${name}=${encodeURIComponent(value)}`,
  );
  return (stage, response) => {
    if (omitted.includes(stage)) return undefined;
    const requestObject = objectOf();
    const { impersonator, auditAnnotations } = context;
    const userAgent = request.headers?.['user-agent'];
    return {
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level,
      auditID,
      stage,
      requestURI: query.length > 0 ? `${request.path}?${query.join('&')}` : request.path,
      verb: info.verb,
      user: userInfoOf(impersonator ?? user),
      ...(impersonator && { impersonatedUser: userInfoOf(context.user) }),
      sourceIPs: [CLIENT_ADDRESS],
      ...(userAgent && { userAgent }),
      ...(info.isResourceRequest && { objectRef: referenceOf(context) }),
      ...(response && { responseStatus: statusOf(response) }),
      ...(response && requestObject !== undefined && { requestObject }),
      ...(response && level === 'RequestResponse' && { responseObject: response.body }),
      requestReceivedTimestamp,
      stageTimestamp: rfc3339Micro(server.sim.now),
      ...(Object.keys(auditAnnotations).length > 0 && { annotations: { ...auditAnnotations } }),
    };
  };
}

/** Returns a function that gives the request's object with its defaults, once it has been decoded. */
function captureRequestObject(context: RequestContext): () => unknown {
  const { emit, request, info } = context;
  let object: unknown = info.verb === 'patch' ? request.body : undefined;
  context.emit = (kind, ...args) => {
    if (kind === 'object.defaulted') object ??= (args.at(-1) as { object?: unknown }).object;
    emit(kind, ...args);
  };
  return () => object;
}

function matches(rule: AuditRule, { user, info }: RequestContext): boolean {
  const { users = [], userGroups = [], verbs = [] } = rule;
  const { resources = [], namespaces = [], nonResourceURLs = [] } = rule;
  const among = (list: readonly string[], value: string): boolean =>
    list.length === 0 || list.includes(value);
  if (!among(users, user.name) || !among(verbs, info.verb)) return false;
  if (userGroups.length > 0 && !user.groups.some((group) => userGroups.includes(group))) return false;
  if (namespaces.length > 0 || resources.length > 0) {
    if (!info.isResourceRequest || !among(namespaces, info.namespace)) return false;
    return resources.length === 0 || resources.some((each) => matchesResource(each, info));
  }
  if (nonResourceURLs.length === 0) return true;
  return !info.isResourceRequest && nonResourceURLs.some((url) => matchesPath(url, info.path));
}

function matchesResource(
  { group = '', resources = [], resourceNames = [] }: NonNullable<AuditRule['resources']>[number],
  { group: asked, resource, subresource, name }: RequestContext['info'],
): boolean {
  if (group !== asked && group !== '*') return false;
  if (resources.length === 0) return true;
  if (resourceNames.length > 0 && !resourceNames.includes(name)) return false;
  const combined = subresource ? `${resource}/${subresource}` : resource;
  const wanted = ['*', combined, `${resource}/*`, ...(subresource ? [`*/${subresource}`] : [])];
  return resources.some((each) => wanted.includes(each));
}

const matchesPath = (url: string, path: string): boolean =>
  url === '*' || url === path || (url.endsWith('*') && path.startsWith(url.replace(/\*+$/, '')));

function referenceOf({ info }: RequestContext): unknown {
  const { resource, namespace, name, group, version, subresource } = info;
  return {
    resource,
    ...(namespace && { namespace }),
    ...(name && { name }),
    ...(group && { apiGroup: group }),
    apiVersion: version,
    ...(subresource && { subresource }),
  };
}

function statusOf({ status: code, body }: ApiResponse): unknown {
  const apiStatus = body as Partial<ApiStatus> | undefined;
  if (apiStatus?.kind !== 'Status') return { metadata: {}, code };
  const { status, message, reason, details } = apiStatus;
  return {
    metadata: {},
    ...(status && { status }),
    ...(message && { message }),
    ...(reason && { reason }),
    ...(details !== undefined && { details }),
    code,
  };
}
