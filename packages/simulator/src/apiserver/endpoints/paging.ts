/** Continue tokens for paginated lists, and the errors for invalid list queries. */
import { base64Url } from '../../api/encoding/base64.ts';
import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { goStruct } from '../../api/go-types/go-struct.ts';
import type { KubeObject } from '../../api/object.ts';
import { badRequest, StatusError } from '../../api/status.ts';
import { notesOf, notSimulated } from '../../sim/notes.ts';
import { seconds } from '../../sim/time.ts';
import type { Server } from '../request/request-context.ts';
import type { SelectableFields } from '../resource.ts';

export { fieldSelectorError } from '../../api/validation/field-selector-error.ts';

/** The error for a resourceVersion that isn't a number: a 400 for a list, and a 500 for a get or watch. */
export function wrongRevision(text: string, prefix: string): StatusError {
  const why = /^\d+$/.test(text) ? 'value out of range' : 'invalid syntax';
  const message = `${prefix}resourceVersion: Invalid value: ${JSON.stringify(text)}: strconv.ParseUint: parsing ${JSON.stringify(text)}: ${why}`;
  return prefix ? badRequest(message) : new StatusError(500, '', message);
}

export const tooLargeRevision = (asked: number, current: number): StatusError =>
  new StatusError(504, 'Timeout', `Timeout: Too large resource version: ${asked}, current: ${current}`, {
    causes: [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }],
    retryAfterSeconds: 1,
  });

const TOKEN_VERSION = 'meta.k8s.io/v1';

/** Encodes the next page's start as base64url JSON. Source: k8s.io/apiserver/pkg/storage/continue.go. */
export function continueToken(revision: string, last: KubeObject, everyNamespace: boolean): string {
  const { namespace = '', name = '' } = last.metadata;
  const start = `${everyNamespace ? `${namespace}/` : ''}${name}\0`;
  return base64Url(utf8(JSON.stringify({ v: TOKEN_VERSION, rv: Number(revision), start })));
}

/**
 * Decodes a continue token into the next page's first key and revision, or throws a 400. A negative revision
 * in the token means the latest state, so no revision is returned.
 */
export function pageStart(query: Readonly<Record<string, string>>): { from?: string; revision?: number } {
  const { v = '', rv = 0, start = '' } = readToken(query.continue ?? '');
  if (v !== TOKEN_VERSION) throw wrongToken(`server does not recognize this encoded version ${v}`);
  if (rv === 0) throw wrongToken(`incorrect encoded start resourceVersion (version ${v})`);
  if (start === '') throw wrongToken(`encoded start key empty (version ${v})`);
  const from = start.replace(/^\//, '');
  if (from !== '' && from.split('/').some((part) => /^\.{0,2}$/.test(part))) throw wrongToken(start);
  if (query.resourceVersion && query.resourceVersion !== '0')
    throw badRequest('specifying resource version is not allowed when using continue');
  return { from, ...(rv > 0 && { revision: rv }) };
}

/** Every five minutes, a real server compacts etcd up to the revision of five minutes before. */
const COMPACTION_PERIOD = seconds(300);

/**
 * Checks a list request for a past revision. Throws a 410 if a continue token's revision is compacted. Adds a
 * "not simulated" note if a real server might have compacted the revision by now.
 */
export function checkCompaction(
  { sim, trace, storage }: Server,
  revision: number,
  isContinued: boolean,
): void {
  if (isContinued && revision < storage.compactedRevision)
    throw new StatusError(
      410,
      'Expired',
      'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter.',
    );
  const next = trace.events.find((event) => event.kind === 'etcd.put' && event.data.revision > revision);
  if (next && sim.now - next.at >= COMPACTION_PERIOD && revision >= storage.compactedRevision)
    notesOf(sim).add(
      notSimulated(
        "etcd's regular compaction",
        'A real one forgets a revision after 5 to 10 minutes, and then this list fails with 410 Expired.',
      ),
    );
}

const wrongToken = (why: string): StatusError =>
  badRequest(`invalid continue token: continue key is not valid: ${why}`);

const CONTINUE_TOKEN = goStruct('storage.continueToken', { v: 'string', rv: 'int64', start: 'string' });

function readToken(text: string): { readonly v?: string; readonly rv?: number; readonly start?: string } {
  const invalidIndex = /[^\w-]/.exec(text)?.index ?? (text.length % 4 === 1 ? text.length - 1 : undefined);
  if (invalidIndex !== undefined) throw wrongToken(`illegal base64 data at input byte ${invalidIndex}`);
  try {
    return decodeAs(CONTINUE_TOKEN, parseJson(textOrBytes(fromBase64(text)))).value as object;
  } catch (error) {
    throw error instanceof ParseError || error instanceof DecodeError ? wrongToken(error.message) : error;
  }
}

/** The error for an unsupported field selector. */
export const wrongField = ({ fieldNames }: SelectableFields, field: string): StatusError =>
  badRequest(
    fieldNames
      ? `field label not supported: ${field}`
      : `${JSON.stringify(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`,
  );
