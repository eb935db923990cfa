/** The name suffix that's a hash of a ConfigMap's or Secret's content. Source: k8s.io/kubectl/pkg/util/hash. */

import { goJson } from '../../api/encoding/go-values.ts';
import { hexadecimal, sha256 } from '../../api/encoding/sha256.ts';
import { utf8 } from '../../api/encoding/utf8.ts';

/** Replaces vowels and the digits that look like vowels, so that a hash can't spell a word. */
const replacements: Readonly<Record<string, string>> = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' };

export function contentHash({ kind, name, data = {}, type = '' }: Readonly<Record<string, unknown>>): string {
  const text = goJson({ kind, name, data, ...(kind === 'Secret' && { type }) }, '', true);
  const digits = hexadecimal(sha256(utf8(text))).slice(0, 10);
  return Array.from(digits, (digit) => replacements[digit] ?? digit).join('');
}
