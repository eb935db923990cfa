/**
 * Finds a body's format from its Content-Type header.
 * Source: k8s.io/apiserver/pkg/endpoints/handlers/negotiation, Go's mime.ParseMediaType.
 */
import type { ApiRequest } from '../../api/client/client.ts';
import { StatusError } from '../../api/status.ts';
import { memoized } from '../../sim/memoized.ts';

const token = "[!#$%&'*+.^_`|~0-9A-Za-z-]+";
const mediaType = new RegExp(`^${token}(?:/${token})?$`);
const parameter = new RegExp(`^\\s*${token}\\s*=\\s*(?:${token}|"(?:[^"\\\\]|\\\\.)*")\\s*$`);

/** The media type in lowercase, or undefined if the header is malformed. */
export const parseMediaType: (header: string) => string | undefined = memoized((header) => {
  const [type = '', ...parameters] = header.split(';');
  const bare = type.trim().toLowerCase();
  if (!mediaType.test(bare)) return undefined;
  if (parameters.length > 0 && parameters.at(-1)?.trim() === '') parameters.pop();
  return parameters.every((text) => parameter.test(text)) ? bare : undefined;
});

const hasType =
  (type: string) =>
  ({ headers }: ApiRequest): boolean =>
    parseMediaType(headers?.['content-type'] ?? '') === type;

export const isProtobuf = hasType('application/vnd.kubernetes.protobuf');
export const isYaml = hasType('application/yaml');

/** Throws HTTP 415 unless Content-Type is JSON or YAML. The caller must handle protobuf first. */
export function checkMediaType({ headers }: ApiRequest): void {
  const type = parseMediaType(headers?.['content-type'] || 'application/json');
  if (type === 'application/json' || type === 'application/yaml') return;
  throw new StatusError(
    415,
    'UnsupportedMediaType',
    'the body of the request was in an unknown format - accepted media types include: application/json, application/yaml, application/vnd.kubernetes.protobuf',
  );
}
