/** The error for a request that got no response. It has Go's message, such as `EOF`. */
export class TransportError extends Error {
  override readonly name: string = 'TransportError';
}
