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

/** Reads the body's format from Content-Type, or throws HTTP 415. The caller must handle protobuf first. */
export function inputMediaType({ headers }: ApiRequest): 'json' | 'yaml' {
  const type = parseMediaType(headers?.['content-type'] || 'application/json');
  if (type === 'application/json') return 'json';
  if (type === 'application/yaml') return 'yaml';
  throw new StatusError(
    415,
    'UnsupportedMediaType',
    'the body of the request was in an unknown format - accepted media types include: application/json, application/yaml, application/vnd.kubernetes.protobuf',
  );
}
