/**
 * Handles server-side apply, a PATCH with application/apply-patch+yaml. It creates missing objects.
 * Source: k8s.io/apiserver/pkg/endpoints/handlers/patch.go `applyPatcher`, registry/generic/registry/store.go `Update`.
 */

import type { ApiRequest } from '../../api/client/client.ts';
import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import type { readYaml, YamlDocument } from '../../api/go-yaml/read-yaml.ts';
import { deepFreeze, type KubeObject } from '../../api/object.ts';
import { badRequest, conflict } from '../../api/status.ts';
import { bodyText } from '../decoding/decode.ts';
import { goCodec } from '../decoding/go-codec.ts';
import { parseWriteOptions, type WriteRequestOptions } from '../decoding/options.ts';
import { OBJECT_MICROS } from '../defaulting-and-validation.ts';
import { applyConfiguration } from '../managed-fields/applying.ts';
import { Ownership } from '../managed-fields/ownership.ts';
import type { Json } from '../managed-fields/schema.ts';
import { managedFieldsOf } from '../managed-fields/view.ts';
import type { RequestContext } from '../request/request-context.ts';
import type { Resource, Subresource } from '../resource.ts';
import type { HandlerResponse } from '../responses.ts';
import { createPresenter } from './answer.ts';
import { createAbsent, getIfExists } from './create-on-update.ts';
import { checkNames } from './draft.ts';
import { type NextState, updateObject } from './update.ts';

export async function apply(
  context: RequestContext,
  resource: Resource,
  subresource: Subresource | undefined,
): HandlerResponse {
  const { request, server, info } = context;
  context.codec = goCodec;
  const present = await createPresenter(context, resource);
  goCodec.checkSize(request);
  const options = parseWriteOptions(request, 'ApplyOptions');
  const read = await yamlReaderFor(context);
  const warnings = [...context.warnings];
  const next = (stored: KubeObject | undefined, ownership: Ownership | undefined): NextState => {
    context.warnings.splice(0, Number.POSITIVE_INFINITY, ...warnings);
    return appliedState(context, resource, options, parseConfiguration(request, read), stored, ownership);
  };
  for (;;) {
    const stored = await getIfExists(context, resource);
    if (stored || subresource)
      return updateObject(context, resource, subresource?.update ?? resource, options, next);
    await server.sim.sleep(OBJECT_MICROS);
    const { object, ownership } = next(undefined, undefined);
    const { uid, resourceVersion: _, ...metadata } = object.metadata;
    if (uid) {
      const why = `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`;
      throw conflict(resource, info.name, why);
    }
    const absent = deepFreeze({ ...object, metadata });
    const created = await createAbsent(context, resource, absent, ownership as Ownership, options);
    if (created) return { status: 201, body: present(created) };
    // Another request created the object first, so retry as an update.
  }
}

/**
 * Merges the configuration into `live`, which is the stored object converted to the request's API version.
 */
function appliedState(
  context: RequestContext,
  resource: Resource,
  { fieldManager, force = false, fieldValidation }: WriteRequestOptions,
  { value, duplicates }: YamlDocument,
  live: KubeObject | undefined,
  ownership: Ownership | undefined,
): NextState {
  const { object, managedFields } = applyConfiguration({
    resource,
    subresource: context.info.subresource,
    live,
    liveFields: live ? managedFieldsOf(resource, live, ownership) : [],
    configuration: value as Json,
    manager: fieldManager,
    force,
    at: context.server.sim.now,
  });
  if (duplicates.length > 0 && fieldValidation !== 'Ignore') {
    const why = `error converting YAML to JSON: yaml: unmarshal errors:\n  ${duplicates.join('\n  ')}`;
    if (fieldValidation === 'Strict') throw badRequest(`error strict decoding YAML: ${why}`);
    context.warnings.push(why);
  }
  const draft = goCodec.draft(object ?? live ?? {}, resource);
  checkNames(context, resource, draft);
  if (object !== undefined) resource.defaults?.(draft);
  return { object: deepFreeze(draft), sent: object, ownership: Ownership.known(deepFreeze(managedFields)) };
}

/** Loads the YAML parser if the body is text. The engine's own clients send parsed objects. */
export async function yamlReaderFor(context: RequestContext): Promise<typeof readYaml | undefined> {
  const { request, server } = context;
  if (request.bodyText === undefined) return undefined;
  return (await server.sim.load(() => import('../../api/go-yaml/read-yaml.ts'))).readYaml;
}

export function parseConfiguration(request: ApiRequest, read: typeof readYaml | undefined): YamlDocument {
  let document: YamlDocument;
  try {
    document = read ? read(bodyText(request)) : { value: request.body, duplicates: [] };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw badRequest(`error decoding YAML: error converting YAML to JSON: ${error.message}`);
  }
  const value = document.value ?? {};
  if (typeof value === 'object' && !Array.isArray(value)) return { ...document, value };
  throw badRequest(
    `error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonKind(value)} into Go value of type map[string]interface {}`,
  );
}
