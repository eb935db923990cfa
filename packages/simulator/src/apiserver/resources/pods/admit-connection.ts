/** Admission for exec, attach, port-forward and proxy. Source: endpoints/handlers/rest.go, `ConnectResource`, 1.36.4. */
import type { KubeObject } from '../../../api/object.ts';
import { buildAdmissionAttributes } from '../../endpoints/admit.ts';
import type { RequestContext } from '../../request/request-context.ts';
import type { Resource } from '../../resource.ts';

/** Runs admission for a CONNECT. The object under review is the options, such as PodExecOptions. */
export async function admitConnection(
  context: RequestContext,
  resource: Resource,
  options: Pick<KubeObject, 'kind' | 'apiVersion'>,
): Promise<void> {
  const { server, step } = context;
  const admissionAttributes = buildAdmissionAttributes(
    context,
    resource,
    'CONNECT',
    options as KubeObject,
    undefined,
    false,
  );
  await server.admission.admit(admissionAttributes, context);
  await server.admission.validate(admissionAttributes, context);
  context.step = step;
}
