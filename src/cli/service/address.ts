/** Where a webhook or an extender listens, how the cluster reaches it, and which certificate it shows. */
import { readFile } from 'node:fs/promises';
import { lossyFileText } from '@one-pod/simulator/api/encoding/file-text.ts';
import {
  issueServerCertificate,
  type KeyPair,
  LOOPBACK_NAMES,
  readKeyPair,
} from '@one-pod/simulator/internal/node/certificates.ts';
import { parsePort } from '../arguments.ts';
import { isLoopback } from '../server/listen.ts';
import { loadPrivateAuthority } from '../server/private-folder.ts';
import { UsageError } from '../user-error.ts';

export const addressFlags = {
  host: { type: 'string', default: '127.0.0.1' },
  port: { type: 'string' },
  url: { type: 'string' },
  'cert-dir': { type: 'string', default: '.one-pod' },
  'tls-cert': { type: 'string' },
  'tls-key': { type: 'string' },
  'tls-ca': { type: 'string' },
} as const;

export const addressHelp = (port: number): string => `\
  --host ADDRESS      the address to listen on (default: 127.0.0.1)
  --port NUMBER       the port to listen on (default: ${port})
  --url URL           where the cluster reaches this server, if that's different
  --cert-dir FOLDER   where to keep the CA (default: .one-pod)
  --tls-cert FILE     use your own certificate,
  --tls-key FILE      with its key,
  --tls-ca FILE       and the CA that signed it`;

type Flags = Readonly<
  Partial<Record<keyof typeof addressFlags, string>> & Record<'host' | 'cert-dir', string>
>;

export interface ServiceAddress {
  readonly host: string;
  readonly port: number;
  /** The URL at which the cluster reaches the server (`--url`), without a trailing slash. */
  readonly url: string | undefined;
  readonly tls?: {
    /** The CA certificate that clients have to trust, as PEM. */
    readonly ca: string;
    /**
     * Reloads or reissues the certificate on each call, because the user's files may change and ours expire.
     */
    keyPair(): Promise<KeyPair>;
  };
}

export async function resolveServiceAddress(
  flags: Flags,
  defaults: { readonly port: number; readonly tlsOnLoopback: boolean },
): Promise<ServiceAddress> {
  const { host, 'tls-cert': certFile, 'tls-key': keyFile, 'tls-ca': caFile } = flags;
  if (host === '') throw new UsageError("--host is empty. Give it one of this machine's IP addresses.");
  const url = flags.url === undefined ? undefined : parseHttpsUrl(flags.url);
  const port = flags.port === undefined ? defaults.port : parsePort(flags.port);
  const address = { host, port, url: url?.href.replace(/\/$/, '') };
  if (certFile || keyFile || caFile) {
    if (!certFile || !keyFile)
      throw new UsageError('To use your own certificate, add both --tls-cert and --tls-key.');
    const ca = await readCertificates(caFile ?? certFile);
    return { ...address, tls: { ca, keyPair: () => readKeyPair(certFile, keyFile) } };
  }
  if (!defaults.tlsOnLoopback && isLoopback(host) && !url) return address;
  if (!url && (host === '0.0.0.0' || host === '::'))
    throw new UsageError(
      `The TLS certificate needs the address that your cluster uses. Add it with --url, such as https://my-machine:${port}.`,
    );
  const authority = await loadPrivateAuthority(flags['cert-dir']);
  const names = [url?.hostname.replace(/^\[|\]$/g, '') ?? host, ...LOOPBACK_NAMES];
  return { ...address, tls: { ca: authority.cert, keyPair: () => issueServerCertificate(authority, names) } };
}

function parseHttpsUrl(text: string): URL {
  const url = URL.parse(text);
  if (url?.protocol === 'https:' && url.href === url.origin + url.pathname) return url;
  throw new UsageError(`--url must look like https://HOST:PORT, not "${text}".`);
}

/**
 * Reads only the certificates from a PEM file. It may also have a private key, which must not end up in a
 * manifest.
 */
async function readCertificates(file: string): Promise<string> {
  const certificates = lossyFileText(await readFile(file)).match(
    /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g,
  );
  if (!certificates) throw new UsageError(`There's no PEM certificate in ${file}.`);
  return `${certificates.join('\n')}\n`;
}
