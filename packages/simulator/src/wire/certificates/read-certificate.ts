import { fromBase64 } from '../../api/encoding/base64-text.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { Certificate } from './certificate.ts';
import { certificateFiles, certificateNames } from './certificate-files.ts';

/**
 * Reads one of the cluster's certificates by its file name, or parses PEM text, which may be in base64 as in a
 * kubeconfig. If the text has several certificates, this returns the first. Throws an Error for anything else.
 */
export function readCertificate(text: string, sim: Simulation): Certificate {
  if (certificateNames.includes(text)) return certificateFiles(sim).get(text).certificate;
  const [, kind, body] = /-----BEGIN ([^-]+)-----([^-]+)/.exec(text) ?? [];
  if (kind?.includes('PRIVATE KEY'))
    throw new Error(
      'This is a private key. Anyone who has it can use your identity, so never paste it into a page.',
    );
  if (!body && !/^[\w+/=\s]{40,}$/.test(text))
    throw new Error(`There's no certificate ${text}. The cluster has ${certificateNames.join(', ')}.`);
  const content = fromBase64((body ?? text).replace(/\s/g, ''));
  if (content.startsWith('-----BEGIN')) return readCertificate(content, sim);
  return new Certificate(Uint8Array.from(content, (byte) => byte.charCodeAt(0)));
}
