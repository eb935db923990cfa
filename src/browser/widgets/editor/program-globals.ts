/**
 * Type declarations for Monaco, covering the globals and Node.js modules that a program can use. Node.js is
 * typed loosely, so that working code isn't flagged.
 */
export const programGlobals = `
/** Prints below the program. An object is printed with its fields. */
declare const console: Record<
  | 'log' | 'info' | 'warn' | 'error' | 'debug' | 'table' | 'count' | 'countReset' | 'assert'
  | 'dir' | 'trace' | 'group' | 'groupCollapsed' | 'groupEnd' | 'time' | 'timeLog' | 'timeEnd',
  (...values: unknown[]) => void
>;
declare function structuredClone<Value>(value: Value): Value;
/** Encodes a text as base64. */
declare function btoa(text: string): string;
/** Decodes base64. */
declare function atob(base64: string): string;
declare function queueMicrotask(callback: () => void): void;
/** Measures real time. For the cluster's clock, use \`Date\`. */
declare const performance: { now(): number };
/** Follows the seed, like \`Math.random\`, so it isn't for secrets. */
declare const crypto: { randomUUID(): string; getRandomValues<View extends ArrayBufferView>(view: View): View };
declare class TextEncoder { encode(text?: string): Uint8Array }
declare class TextDecoder { decode(bytes?: Uint8Array, options?: object): string }
declare class URL { constructor(url: string, base?: string); [member: string]: any }
declare class URLSearchParams {
  constructor(query?: string | object);
  [Symbol.iterator](): Iterator<[string, string]>;
  [member: string]: any;
}
declare class Headers {
  constructor(headers?: object);
  [Symbol.iterator](): Iterator<[string, string]>;
  [member: string]: any;
}
declare class Request { constructor(url: string | URL, options?: object); [member: string]: any }
declare class Response {
  constructor(body?: unknown, options?: object);
  static json(value: unknown, options?: object): Response;
  [member: string]: any;
}

declare module 'node:*';
declare module 'node:events' {
  export class EventEmitter {
    on(name: string, listener: (...values: any[]) => void): this;
    once(name: string, listener: (...values: any[]) => void): this;
    [member: string]: any;
  }
  export function once(emitter: EventEmitter, name: string): Promise<any[]>;
  export default EventEmitter;
}
declare module 'node:http' {
  import { EventEmitter } from 'node:events';
  export class IncomingMessage extends EventEmitter { [Symbol.asyncIterator](): AsyncIterator<any> }
  export class ServerResponse extends EventEmitter {}
  export class Server extends EventEmitter {}
  export function createServer(handle?: (request: IncomingMessage, response: ServerResponse) => void): Server;
}
declare module 'node:stream/consumers' {
  export function json(stream: AsyncIterable<unknown>): Promise<unknown>;
  export function text(stream: AsyncIterable<unknown>): Promise<string>;
}
`;
