/** The error for a value of the wrong type, with Go's message. */
export class DecodeError extends Error {
  override readonly name = 'DecodeError';
}
