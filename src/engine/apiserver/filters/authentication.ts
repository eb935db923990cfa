/** Who asks? Source: k8s.io/apiserver/pkg/endpoints/filters/authentication.go. */
import { authenticate } from '../authentication.ts';
import type { RequestContext } from '../request-context.ts';

export const authentication = (context: RequestContext): void | Promise<void> =>
  context.server.sim.complete(() => {
    context.user = authenticate(context.request, context.connection, context.server);
    context.emit('request.authenticated', { user: context.user.name, groups: context.user.groups });
  });
