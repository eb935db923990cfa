import { deflateRawSync } from 'node:zlib';

/** Packs the part of a link after its version as the first release did, without padding. */
export const deflated = (data: string | Uint8Array): string =>
  `d.${deflateRawSync(data).toString('base64url')}`;
