/** Decodes a manifest or kubeconfig that was saved with a byte order mark, as UTF-8 or UTF-16. */

import { utf8 } from '../../api/encoding/utf8.ts';
import { ParseError } from '../../api/go-json/json-values.ts';

/**
 * Strips the byte order mark, and repairs UTF-16 that was read as UTF-8, whose mark shows up as two U+FFFD.
 * Throws a ParseError if other characters were lost too.
 */
export function decodeFileText(text: string): string {
  if (!/^(?:\ufffd\ufffd|\xff\xfe|\xfe\xff)/.test(text) || (text.length > 2 && !text.includes('\0')))
    return text.replace(/^\ufeff/, '');
  const rest = text.slice(2);
  if (rest.includes('\ufffd'))
    throw new ParseError(
      'the file is in UTF-16, and not all of its characters could be read. Save it as UTF-8',
    );
  const bytes = text.startsWith('\ufffd') ? utf8(rest) : Array.from(rest, (byte) => byte.charCodeAt(0));
  // Detect the byte order from the first character, which is ASCII, so its high byte is zero.
  const [high, low] = bytes[0] === 0 ? [0, 1] : [1, 0];
  let characters = '';
  for (let at = 0; at + 1 < bytes.length; at += 2)
    characters += String.fromCharCode((bytes[at + high] as number) * 256 + (bytes[at + low] as number));
  return characters;
}
