/** gzip compression. It's in its own file so that it loads on demand, because few responses need it. */
import { gzipSync } from 'fflate/browser';

/** Compresses bytes at the fastest level, like the API server. */
export const gzip = (bytes: Uint8Array): Uint8Array => gzipSync(bytes, { level: 1, mtime: 0 });
