/** Sends requests with Node's http module, if the engine runs in Node. */
import type { HttpAnswer, HttpRequest, TlsConfig } from './http.ts';

/** The part of Node's http module that this file uses. */
interface NodeHttp {
  request(url: string, options: object, answered: (incoming: Incoming) => void): Outgoing;
}

interface Incoming {
  readonly statusCode?: number;
  setEncoding(encoding: 'utf8'): Incoming;
  on(event: 'data' | 'end' | 'error', listener: (part: string) => void): Incoming;
}

interface Outgoing {
  on(event: 'error', listener: (error: Error & { code?: string }) => void): Outgoing;
  end(body: string): void;
}

declare const process: { readonly versions: object };
declare const atob: (base64: string) => string;
declare const AbortSignal: { timeout(ms: number): unknown };

/** Imports a Node.js module. The name is a variable, so that the bundler doesn't try to resolve it. */
const importNodeModule = <T>(name: string): Promise<T> => import(/* @vite-ignore */ name);

/** Whether the engine runs in Node.js. In a browser, it can't send requests. */
export const hasNode = typeof process !== 'undefined';

/** Sends a request. Rejects if a certificate or a key can't be read, or if TLS isn't available. */
export async function sendByNode({ url, body, timeoutMs, tls = {} }: HttpRequest): Promise<HttpAnswer> {
  const secure = url.startsWith('https:');
  if (secure && 'webcontainer' in process.versions)
    throw new Error(
      "a WebContainer doesn't have TLS. Use http://localhost, or run the program with Node.js on your machine.",
    );
  const { request } = await importNodeModule<NodeHttp>(secure ? 'node:https' : 'node:http');
  const tlsOptions = secure && (await tlsOptionsOf(tls));
  return new Promise((resolve) => {
    const fail = ({ name, code }: Error & { code?: string }): void => {
      if (/CERT|SIGNATURE/.test(String(code))) return resolve({ failure: 'untrusted' });
      const timedOut = name === 'AbortError' || name === 'TimeoutError';
      resolve({ failure: timedOut ? 'timeout' : code === 'ECONNREFUSED' ? 'refused' : 'closed' });
    };
    const options = {
      ...tlsOptions,
      method: 'POST',
      headers: { 'content-type': 'application/json', accept: 'application/json' },
      signal: AbortSignal.timeout(timeoutMs),
      // Don't pool the connection, because an open socket would keep the program from exiting.
      agent: false,
    };
    request(url, options, (incoming) => {
      let text = '';
      incoming
        .setEncoding('utf8')
        .on('data', (part) => {
          text += part;
        })
        .on('end', () => resolve({ status: incoming.statusCode ?? 0, body: text }))
        .on('error', fail as never);
    })
      .on('error', fail)
      .end(body);
  });
}

async function tlsOptionsOf(tls: TlsConfig): Promise<object> {
  const { readFileSync } = await importNodeModule<{ readFileSync(path: string): unknown }>('node:fs');
  const pem = (data?: string, file?: string): unknown => (data ? atob(data) : file && readFileSync(file));
  return {
    ca: pem(tls.caData, tls.caFile),
    cert: pem(tls.certData, tls.certFile),
    key: pem(tls.keyData, tls.keyFile),
    servername: tls.serverName,
    rejectUnauthorized: !tls.insecure,
  };
}
