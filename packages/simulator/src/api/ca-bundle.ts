/** Reads a file of trusted certificate authorities (CAs), such as the one in `curl --cacert`. */
import { fromBase64 } from './encoding/base64-text.ts';
import { readDer, tags } from './encoding/der.ts';

/** The common name of the CA that signed the API server's certificate. */
export const CLUSTER_CA = 'kubernetes';

export interface CaBundle {
  /** The common names of the simulated certificates, which are plain text or placeholders. */
  readonly names: readonly string[];
  /** The real certificates, each in PEM. */
  readonly encoded: readonly string[];
  /** Whether a PEM block is labeled as a certificate, but has something else in it. */
  readonly isDamaged: boolean;
}

const PEM_BLOCK = /^-----BEGIN CERTIFICATE-----\s*\n((?:(?!-----).*\r?\n)*)-----END CERTIFICATE-----\s*$/gm;

/** Lists the certificates in a file, and skips any other text. */
export function parseCaBundle(text: string): CaBundle {
  const subjects = text.matchAll(/^subject *=(?:.*,)? *CN *=([^,\n]+)/gm);
  const names = [...subjects].map(([, name = '']) => name.trim());
  const encoded: string[] = [];
  let isDamaged = false;
  for (const [block, body = ''] of text.matchAll(PEM_BLOCK)) {
    const name = placeholderName(body.trim());
    if (name) names.push(name);
    else if (isCertificate(body)) encoded.push(block);
    else isDamaged = true;
  }
  return { names, encoded, isDamaged };
}

export const hasCertificates = ({ names, encoded }: CaBundle): boolean => names.length + encoded.length > 0;

/** Names the certificate that a placeholder stands for, in a Pod (root-ca.ts) or on a node (`pemText`). */
function placeholderName(body: string): string | undefined {
  const file = body === '…' ? 'ca.crt' : /^The contents of (\S+) aren't/.exec(body)?.[1];
  // kubectl and curl also accept a server whose own certificate is in the bundle.
  return file === 'ca.crt' || file === 'apiserver.crt' ? CLUSTER_CA : file;
}

function isCertificate(body: string): boolean {
  try {
    const bytes = Uint8Array.from(fromBase64(body.replace(/\s/g, '')), (byte) => byte.charCodeAt(0));
    const { tag, parts } = readDer(bytes);
    // A certificate consists of its contents, the signature's algorithm, and the signature.
    return tag === tags.sequence && parts.length === 3 && parts[2]?.tag === tags.bitString;
  } catch {
    return false;
  }
}
