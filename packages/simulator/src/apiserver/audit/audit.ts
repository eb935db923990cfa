/**
 * Adds audit events to the trace: one when a request is received, and one when it's answered. If there's an
 * audit policy, this code also builds the entries of the audit log.
 * Source: k8s.io/apiserver/pkg/endpoints/filters/audit.go.
 */
import type { ApiResponse } from '../../api/client/client.ts';
import type { EventData } from '../../trace/events.ts';
import type { RequestContext } from '../request/request-context.ts';

type Audited = Omit<EventData['request.audited'], 'request'>;
type AuditEvent = { -readonly [K in keyof Audited]: Audited[K] };

export function audit(context: RequestContext): void | Promise<void> {
  const { auditPolicy, sim } = context.server;
  if (auditPolicy && !context.auditor) {
    return sim
      .load(() => import('./audit-log.ts'))
      .then(({ createAuditor }) => {
        context.auditor = createAuditor(auditPolicy, context);
        return audit(context);
      });
  }
  const event = context.auditor?.('RequestReceived');
  const data = auditEvent(context, 'RequestReceived');
  if (event) data.event = event;
  context.emit('request.audited', data);
}

/** Records a response's audit event. A watch stays open, so it's recorded as `ResponseStarted`. */
export function auditResponse(context: RequestContext, response: ApiResponse): void {
  if (context.server.trace.paused) return;
  const { status } = response;
  const stage = context.info.verb === 'watch' && status < 400 ? 'ResponseStarted' : 'ResponseComplete';
  const event = context.auditor?.(stage, response);
  const data = auditEvent(context, stage);
  data.code = status;
  data.annotations = { ...context.auditAnnotations };
  if (event) data.event = event;
  context.emit('request.audited', data);
}

function auditEvent({ user, impersonator, info }: RequestContext, stage: string): AuditEvent {
  const { verb, resource, subresource, name, path, isResourceRequest } = info;
  const target = isResourceRequest ? (subresource ? `${resource}/${subresource}` : resource) : path;
  const data: AuditEvent = impersonator
    ? { stage, user: impersonator.name, impersonatedUser: user.name, verb, resource: target }
    : { stage, user: user.name, verb, resource: target };
  if (name) data.name = name;
  return data;
}
