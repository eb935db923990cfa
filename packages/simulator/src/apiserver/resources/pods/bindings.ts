import { parseWriteOptions } from '../../decoding/options.ts';
import { create } from '../../defaulting-and-validation.ts';
import type { RequestContext } from '../../request/request-context.ts';
import type { Resource } from '../../resource.ts';
import type { HandlerResponse } from '../../responses.ts';
import { resourceNames } from '../served-names.ts';
import { podSubresources } from './pod-subresources.ts';
import { pods } from './pods.ts';

/**
 * The older way to bind a Pod, with its name in the body instead of the path.
 * Source: pkg/registry/core/pod/storage `LegacyBindingREST`.
 */
export const bindings: Resource = { ...resourceNames('v1', 'bindings'), verbs: ['create'], connect: bind };

async function bind(context: RequestContext, resource: Resource): HandlerResponse {
  const { codec, info, request } = context;
  const { draft } = codec.decode(request, resource, () => parseWriteOptions(request, 'CreateOptions'), []);
  const named = { ...info, resource: 'pods', subresource: 'binding', name: draft.metadata.name ?? '' };
  return create({ ...context, info: named }, pods as Resource, podSubresources.binding);
}
