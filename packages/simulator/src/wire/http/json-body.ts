/** Labels the bytes of a JSON body for the byte viewer. */

import { goJsonText } from '../../api/encoding/go-values.ts';
import { jsonIfValid } from '../../api/encoding/json-if-valid.ts';
import { bytesOf, field, group, type LabeledBytes, textOf } from '../capture/fields.ts';

/** The largest body whose JSON properties are labeled individually. */
const LABELED_BYTES_MAX = 4096;
const DEPTH_MAX = 4;

/** Labels bytes as the field `body`. In a short JSON object, each property gets a label, too. */
export function labeledBody(bytes: Uint8Array): LabeledBytes {
  const json = bytes.length <= LABELED_BYTES_MAX ? textOf(bytes) : '';
  const value = json.startsWith('{') && jsonIfValid(json);
  if (!value || goJsonText(value) !== json.trimEnd()) return field('body', bytes);
  const body = group('body', [...labelMembers(value, 1), unlabeled(json.slice(json.trimEnd().length))]);
  return body.bytes.length === bytes.length ? body : field('body', bytes);
}

function labelMembers(container: object, depth: number): LabeledBytes[] {
  const isList = Array.isArray(container);
  const inside = Object.entries(container).flatMap(([key, value], index) => {
    const name = isList ? `[${key}]` : goJsonText(key);
    const prefix = isList ? '' : `${name}:`;
    const json = goJsonText(value);
    const isNested = typeof value === 'object' && value !== null && json.length > 2;
    const member =
      isNested && depth < DEPTH_MAX
        ? group(name, [unlabeled(prefix), ...labelMembers(value, depth + 1)], '')
        : field(name, bytesOf(prefix + json), isNested ? undefined : json);
    return index > 0 ? [unlabeled(','), member] : [member];
  });
  return [unlabeled(isList ? '[' : '{'), ...inside, unlabeled(isList ? ']' : '}')];
}

const unlabeled = (punctuation: string): LabeledBytes => ({ bytes: bytesOf(punctuation), fields: [] });
