/**
 * What kubectl itself finds wrong with an object of a file, before a server sees it. Source: k8s.io/kubectl/pkg/validation,
 * k8s.io/cli-runtime/pkg/resource/metadata_decoder.go.
 */

import { DecodeFault, decodeAs, jsonKind } from '../api/go-json/go-decoder.ts';
import { goType } from '../api/go-types/every-type.ts';
import { goJson } from '../api/go-values.ts';
import type { KubeObject } from '../api/object.ts';
import { CommandError } from './errors.ts';
import { quote } from './flags.ts';
import { cacheOldOpenApi, cacheOpenApi } from './open-api-client.ts';
import { isFailure, wrapped } from './printed-error.ts';
import { apiVersionOf, resourceTypes } from './resources.ts';
import { accept } from './rest/media-types.ts';
import type { Session } from './session.ts';

const hint = 'if you choose to ignore these errors, turn validation off with --validate=false';

/** Throws a CommandError for a value that doesn't say what it is. `validates` is false with `--validate=false`. */
export function checkKind(source: string, value: unknown, validates: boolean): void {
  const fields = jsonKind(value) === 'object' ? (value as Readonly<Record<string, unknown>>) : undefined;
  if (!validates) {
    if (!fields)
      throw undecodable(
        source,
        `json: cannot unmarshal ${jsonKind(value)} into Go value of type unstructured.detector`,
      );
    if (!fields.kind) throw undecodable(source, `Object 'Kind' is missing in '${goJson(value, '', true)}'`);
    return;
  }
  const isList = fields?.apiVersion === 'v1' && fields.kind === 'List';
  const objects = !isList ? [value] : Array.isArray(fields.items) ? fields.items : [null];
  const faults = [...new Set(objects.flatMap(typeFaults))];
  if (faults.length === 0) return;
  const what = faults.length > 1 ? `[${faults.join(', ')}]` : faults[0];
  throw new CommandError(`error validating ${quote(source)}: error validating data: ${what}; ${hint}`);
}

function typeFaults(value: unknown): readonly string[] {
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

/** Throws a CommandError for metadata of the wrong types. All other fields are the server's to judge. */
export function checkMetadata(source: string, object: unknown): void {
  try {
    decodeAs({ ...goType('meta.PartialObjectMetadata'), name: 'resource.metadataOnlyObject' }, object);
  } catch (error) {
    if (!(error instanceof DecodeFault)) throw error;
    throw undecodable(source, error.message);
  }
}

const undecodable = (source: string, why: string): CommandError =>
  new CommandError(`unable to decode ${quote(source)}: ${why}`);

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

/** The server checks the fields. kubectl only looks in the OpenAPI document to see that the server can. */
export async function checkSupport(
  session: Session,
  source: string,
  { apiVersion, kind }: KubeObject,
): Promise<void> {
  const builtIn = resourceTypes.filter((type) => apiVersionOf(type) === apiVersion);
  try {
    const isServed = kind === 'List' ? undefined : await cacheOpenApi(session, apiVersion);
    if (isServed && (builtIn.length === 0 || builtIn.some((type) => type.kind === kind))) return;
    const old = () => wrapped('failed to download openapi: ', cacheOldOpenApi(session));
    if (isServed !== false) await old();
    if (kind === 'List' || (isServed === undefined && builtIn.some((type) => type.kind === kind))) return;
    const definitions = session.request({ method: 'GET', path: DEFINITIONS, accept: accept.json });
    await wrapped('failed to check CRD: failed to list CRDs: ', definitions);
    await old();
  } catch (error) {
    if (!isFailure(error)) throw error;
    throw new CommandError(
      `error validating ${quote(source)}: error validating data: ${error.message}; ${hint}`,
    );
  }
}
