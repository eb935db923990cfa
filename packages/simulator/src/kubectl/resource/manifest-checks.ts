/**
 * kubectl's client-side validation of manifests.
 * Source: k8s.io/kubectl/pkg/validation, k8s.io/cli-runtime/pkg/resource/metadata_decoder.go.
 */

import { goJson } from '../../api/encoding/go-values.ts';
import { DecodeError, decodeAs, jsonKind } from '../../api/go-json/go-decoder.ts';
import { goType } from '../../api/go-types/go-types.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { KubeList, KubeObject } from '../../api/object.ts';
import { joinErrors } from '../../api/status.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { klog } from '../errors/klog.ts';
import { isFailure, withErrorPrefix } from '../errors/printed-error.ts';
import { cacheOpenApi, cacheOpenApiV2, fetchOpenApiV2 } from '../explain/open-api-client.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { resourceTypes } from './resources.ts';

const hint = 'if you choose to ignore these errors, turn validation off with --validate=false';

/**
 * Throws a CommandError unless the value is an object with a `kind`. If `validates` is true (see
 * `--validate`), it also needs an `apiVersion`.
 */
export function checkKind(source: string, value: unknown, validates: boolean): void {
  const fields = jsonKind(value) === 'object' ? (value as Readonly<Record<string, unknown>>) : undefined;
  if (!validates) {
    const notObject = `json: cannot unmarshal ${jsonKind(value)} into Go value of type unstructured.detector`;
    if (!fields) throw undecodable(source, notObject);
    if (!fields.kind) throw undecodable(source, `Object 'Kind' is missing in '${goJson(value, '', true)}'`);
    return;
  }
  const isList = fields?.apiVersion === 'v1' && fields.kind === 'List';
  const objects = !isList ? [value] : Array.isArray(fields.items) ? fields.items : [null];
  throwIfInvalid(source, objects.flatMap(typeErrors));
}

/** Throws a CommandError if there are any errors. */
function throwIfInvalid(source: string, errors: readonly string[]): void {
  if (errors.length === 0) return;
  const what = joinErrors(errors);
  throw new CommandError(`error validating ${quote(source)}: error validating data: ${what}; ${hint}`);
}

function typeErrors(value: unknown): readonly string[] {
  if (value === null || jsonKind(value) !== 'object') return ['invalid object to validate'];
  return ['apiVersion', 'kind'].flatMap((name) => {
    const field = (value as Readonly<Record<string, unknown>>)[name] ?? null;
    if (field === null) return `${name} not set`;
    if (typeof field !== 'string') return `${name} isn't string type`;
    return name === 'apiVersion' && field.split('/').length > 2
      ? `unexpected GroupVersion string: ${field}`
      : [];
  });
}

/** Throws a CommandError if a metadata field has the wrong type. Doesn't check any other fields. */
export function checkMetadata(source: string, object: unknown): void {
  try {
    decodeAs({ ...goType('meta.PartialObjectMetadata'), name: 'resource.metadataOnlyObject' }, object);
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    throw undecodable(source, error.message);
  }
}

const undecodable = (source: string, why: string): CommandError =>
  new CommandError(`unable to decode ${quote(source)}: ${why}`);

const NO_DOCUMENT = 'failed to download openapi: ';
const UNCHECKED =
  'cannot perform warn validation if server-side field validation is unsupported, skipping validation';
const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

/**
 * Validates an object's fields on the client if the server can't, as for a List. The server's OpenAPI
 * document says which kinds it can validate.
 */
export async function checkFields(
  session: Session,
  source: string,
  object: KubeObject,
  isStrict: boolean,
): Promise<void> {
  let errors: readonly string[] = [];
  try {
    if (object.kind !== 'List' && (await canServerValidate(session, object))) return;
    if (!isStrict) klog(session, 'W', 'schema.go:145', UNCHECKED);
    else if (object.kind.endsWith('List')) errors = await validateList(session, object);
  } catch (error) {
    if (!isFailure(error)) throw error;
    errors = [error.message];
  }
  throwIfInvalid(source, errors);
}

async function canServerValidate(session: Session, { apiVersion, kind }: KubeObject): Promise<boolean> {
  const builtIn = resourceTypes.filter((type) => groupVersion(type) === apiVersion);
  const isBuiltIn = builtIn.some((type) => type.kind === kind);
  const isServed = await cacheOpenApi(session, apiVersion);
  if (isServed && (builtIn.length === 0 || isBuiltIn)) return true;
  const loadOpenApiV2 = () => withErrorPrefix(NO_DOCUMENT, cacheOpenApiV2(session));
  if (isServed !== false) await loadOpenApiV2();
  if (isServed === undefined && isBuiltIn) return true;
  const definitions = session.request({ method: 'GET', path: DEFINITIONS, accept: accept.json });
  await withErrorPrefix('failed to check CRD: failed to list CRDs: ', definitions);
  await loadOpenApiV2();
  return false;
}

async function validateList(session: Session, list: KubeObject): Promise<readonly string[]> {
  const document = await withErrorPrefix(NO_DOCUMENT, fetchOpenApiV2(session));
  const { schemaErrors } = await session.environment.sim.load(() => import('./schema-validation.ts'));
  return schemaErrors(document, list.kind === 'List' ? (list as unknown as KubeList).items : [list]);
}
