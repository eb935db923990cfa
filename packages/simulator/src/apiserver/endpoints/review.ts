/**
 * Handles a POST of a review, such as a TokenReview, which is answered but never stored.
 * Source: pkg/registry/authorization, pkg/registry/authentication.
 */
import { deepFreeze, type KubeObject } from '../../api/object.ts';
import { invalid } from '../../api/status.ts';
import { STEP } from '../../sim/step.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import type { HandlerResponse } from '../responses.ts';
import { admit, buildAdmissionAttributes } from './admit.ts';

export async function review(
  context: RequestContext,
  resource: Resource,
  answer: NonNullable<Resource['answer']>,
  draft: KubeObject,
  dryRun: boolean,
): HandlerResponse {
  const admissionAttributes = buildAdmissionAttributes(
    context,
    resource,
    'CREATE',
    deepFreeze(draft),
    undefined,
    dryRun,
  );
  const object = deepFreeze(await admit(context, admissionAttributes, resource));
  const { loadValidation } = resource;
  const { validate } = loadValidation
    ? await context.server.sim.load(() => loadValidation(object))
    : resource;
  const causes = validate?.(object) ?? [];
  context.step = STEP.defaultingAndValidation;
  context.emit('object.validated', { causes });
  // Leave the kind out of the message, as the real server does.
  if (causes.length > 0) throw invalid({ group: resource.group, kind: '' }, '', causes);
  await context.server.admission.validate({ ...admissionAttributes, object }, context);
  return { status: 201, body: context.codec.finished(await answer(context, object), resource) };
}
