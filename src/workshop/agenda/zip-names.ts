/** Decodes the paths in a zip. fflate reads a path without the UTF-8 flag as Latin-1, and hides that flag. */
import { strFromU8, strToU8 } from 'fflate';

/** The characters for the bytes 128 to 255 in code page 437, which `TextDecoder` doesn't know. */
const CP437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐' +
  '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0';

/** Lists what a path from fflate may stand for. If the path's encoding is clear, the list has one item. */
export function listDecodings(path: string): string[] {
  if (/[\u0100-\uffff]/.test(path)) return [path];
  // macOS writes UTF-8, but doesn't set the flag.
  const asUtf8 = strFromU8(strToU8(path, true));
  if (!asUtf8.includes('\ufffd')) return [asUtf8];
  // Windows' Explorer writes the system's code page. The zip format's default is 437.
  const asCp437 = path.replace(/[\x80-\xff]/g, (byte) => CP437.charAt(byte.charCodeAt(0) - 128));
  return [asCp437, path];
}
