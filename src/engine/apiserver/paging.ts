/** Collections in pages, and revisions and fields that can't be asked for. Loads for the first client that does. */
import type { KubeObject } from '../api/object.ts';
import { badRequest, StatusError } from '../api/status.ts';
import type { SelectableFields } from './resource.ts';

export { fieldSelectorFault } from '../api/field-selector-fault.ts';

/** A list says 400 of a resourceVersion that is no number; a get and a watch have no better than 500. */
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

/** `v1:REVISION:KEY`; opaque to clients. The real one is base64 of JSON. */
export function continueToken(revision: string, last: KubeObject, everyNamespace: boolean): string {
  const { namespace: own = '', name = '' } = last.metadata;
  return `v1:${revision}:${everyNamespace ? `${own}/${name}` : name}`;
}

export function pageStart(query: Readonly<Record<string, string>>): { from?: string; revision?: number } {
  const part = /^v1:(\d+):(.+)$/.exec(query.continue ?? '');
  if (!part) {
    const text = query.continue ?? '';
    const odd = /[^\w-]/.exec(text)?.index ?? (text.length % 4 === 1 ? text.length - 1 : undefined);
    const why =
      odd === undefined
        ? "invalid character 'i' looking for beginning of value"
        : `illegal base64 data at input byte ${odd}`;
    throw badRequest(`invalid continue token: continue key is not valid: ${why}`);
  }
  if (query.resourceVersion && query.resourceVersion !== '0') {
    throw badRequest('specifying resource version is not allowed when using continue');
  }
  return { from: `${part[2]}\0`, revision: Number(part[1]) };
}

/** Kinds without selectable fields of their own have the general text. */
export const wrongField = ({ fieldNames }: SelectableFields, field: string): StatusError =>
  badRequest(
    fieldNames
      ? `field label not supported: ${field}`
      : `${JSON.stringify(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`,
  );
