/** Reads a request's body, up to a limit. */
import type { Readable } from 'node:stream';
import type { Request } from './listen.ts';

/** Something is wrong with a request. The client gets this status code and message. */
export class RequestError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/**
 * Reads the whole body. Rejects with a RequestError: 413 as soon as the body is known to be too large, or 400
 * if it's cut off. The rest of a large body is discarded, so that the client can finish sending and read the
 * response.
 */
export function readBody(request: Request, maxBytes: number): Promise<Buffer> {
  const stream: Readable = request;
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let bytes = 0;
    const tooLarge = (): void => {
      stream.off('data', onData).resume();
      parts.length = 0;
      reject(new RequestError(413, `The request's body is larger than the limit of ${maxBytes} bytes.`));
    };
    const onData = (part: Buffer): void => {
      bytes += part.length;
      if (bytes > maxBytes) tooLarge();
      else parts.push(part);
    };
    const cutOff = (): void => reject(new RequestError(400, "The request's body is incomplete."));
    stream.on('data', onData).on('error', cutOff).once('aborted', cutOff);
    stream.once('end', () => resolve(Buffer.concat(parts)));
    if (Number(request.headers['content-length']) > maxBytes) tooLarge();
  });
}
