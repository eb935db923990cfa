/** Bytes that aren't valid HTTP/2. `code` is the error that a peer would send back (RFC 9113, section 7). */
export class DecodeError extends Error {
  override readonly name: string = 'DecodeError';
  /** The offset of the invalid byte, from 0. */
  readonly offset: number;
  readonly code: 'PROTOCOL_ERROR' | 'FRAME_SIZE_ERROR' | 'FLOW_CONTROL_ERROR' | 'COMPRESSION_ERROR';
  readonly reason: string;

  constructor(offset: number, code: DecodeError['code'], reason: string) {
    super(`${code} at byte ${offset}: ${reason}`);
    this.offset = offset;
    this.code = code;
    this.reason = reason;
  }
}
