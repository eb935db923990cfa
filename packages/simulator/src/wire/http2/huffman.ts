/** The Huffman code of HPACK (RFC 7541, appendix B). Common characters take five bits, and rare ones up to 30. */

/**
 * Each byte's code length in bits, as a base-36 digit. A canonical Huffman code is defined by its lengths.
 */
const LENGTHS =
  'dnsssssssoussussssssssusssssssss6aacd68baa8b8666555666666678f6ca' +
  'd67777777777777777777777878djde6f56565666577666567655677777fbeds' +
  'kmkkmmmnmnnnnnonoomnonnnnlmnmnnomlkmmnnlnmmolmnnllmlnmnnkmmmnmmn' +
  'qqkjmnmpqqqrrqopjlqrrqrollqqsrrrkoklmllnmmppooqnqrqqrrrrrsrrrrrq';
const LONGEST = 30;

/** Each byte's code, as zeros and ones. */
const codes: string[] = [];
for (let length = 1, next = 0; length <= LONGEST; length++, next *= 2) {
  const digit = length.toString(36);
  for (let byte = 0; byte < 256; byte++)
    if (LENGTHS[byte] === digit) codes[byte] = (next++).toString(2).padStart(length, '0');
}
const bytesByCode = new Map(codes.map((code, byte) => [code, byte]));

export function huffmanEncode(bytes: Uint8Array): Uint8Array {
  const bits = Array.from(bytes, (byte) => codes[byte]).join('');
  return Uint8Array.from(bits.match(/.{1,8}/g) ?? [], (eight) => Number.parseInt(eight.padEnd(8, '1'), 2));
}

/** Decodes a string. Returns undefined for an unknown code, or if the padding isn't zero to seven 1 bits. */
export function huffmanDecode(encoded: Uint8Array): Uint8Array | undefined {
  const bytes: number[] = [];
  let code = '';
  for (const eight of encoded)
    for (let shift = 7; shift >= 0; shift--) {
      code += (eight >> shift) & 1;
      if (code.length > LONGEST) return undefined;
      const byte = bytesByCode.get(code);
      if (byte === undefined) continue;
      bytes.push(byte);
      code = '';
    }
  return /^1{0,7}$/.test(code) ? Uint8Array.from(bytes) : undefined;
}
