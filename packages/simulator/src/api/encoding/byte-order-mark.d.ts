/** Returns the encoding that a file's byte order mark names, or null if it has no mark. */
export function getBOMEncoding(bytes: Uint8Array): string | null;
