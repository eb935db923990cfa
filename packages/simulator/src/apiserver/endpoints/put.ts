/** Handles PUT requests. Source: k8s.io/apiserver/pkg/endpoints/handlers/update.go. */
import { jsonIfValid } from '../../api/encoding/json-if-valid.ts';
import { deepFreeze } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import { parseWriteOptions } from '../decoding/options.ts';
import { takeManagedFields } from '../managed-fields/ownership.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource, Subresource } from '../resource.ts';
import type { HandlerResponse } from '../responses.ts';
import { checkMetadataLists } from './admit.ts';
import { checkNames } from './draft.ts';
import { preconditionFailed } from './preconditions.ts';
import { updateObject } from './update.ts';

export async function put(
  context: RequestContext,
  resource: Resource,
  subresource: Subresource | undefined,
): HandlerResponse {
  const { info, request } = context;
  const readOptions = () => parseWriteOptions(request, 'UpdateOptions');
  const { draft, options } = context.codec.decode(request, resource, readOptions, context.warnings);
  context.emit('object.decoded', { object: request.body ?? draft });
  checkNames(context, resource, draft);
  resource.defaults?.(draft);
  await checkMetadataLists(context, draft);
  const given = takeManagedFields(draft);
  const object = deepFreeze(draft);
  const { uid } = object.metadata;
  const sent = request.body ?? jsonIfValid(request.bodyText ?? '');
  try {
    return await updateObject(context, resource, subresource?.update ?? resource, options, ({ metadata }) => {
      if (uid && uid !== metadata.uid) throw preconditionFailed(resource, info, 'UID', uid, metadata.uid);
      return { object, given, sent };
    });
  } catch (error) {
    if (subresource || !(error instanceof StatusError) || error.status.code !== 404) throw error;
    const { createByPut } = await context.server.sim.load(() => import('./create-on-update.ts'));
    return createByPut(context, resource, { object, given }, options, error);
  }
}
