/** The filter that finds out who sent the request. Source: k8s.io/apiserver/pkg/endpoints/filters/authentication.go. */
import { authenticate } from '../authentication.ts';
import type { RequestContext } from '../request/request-context.ts';

export function authentication(context: RequestContext): void {
  context.user = authenticate(context.request, context.connection, context.server);
  context.emit('request.authenticated', { user: context.user.name, groups: context.user.groups });
}
