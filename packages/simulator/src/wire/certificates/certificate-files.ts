/**
 * Generates the cluster's certificates and keys from the random seed, on demand. `apiserver.crt` and
 * `admin.crt` have the same names and lengths as on the real cluster that we recorded.
 */
import { hexToBytes } from '@noble/hashes/utils.js';
import type { ClientCertificate } from '../../api/client/client.ts';
import { tags } from '../../api/encoding/der.ts';
import {
  AUTHORITY_KEY_ID,
  type Bytes,
  der,
  encodeExtension,
  encodeName,
  encodeTime,
  objectIdentifier,
} from '../../api/encoding/der-writer.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import { RandomStream } from '../../sim/random.ts';
import { randomBytes } from '../capture/fields.ts';
import { Certificate } from './certificate.ts';
import { pastValidity, serverAddresses, serverNames, validity } from './certificate-terms.ts';
import { identifierNames } from './object-identifiers.ts';
import { RsaKey } from './rsa-key.ts';

export interface Identity {
  readonly certificate: Certificate;
  readonly key: RsaKey;
}

interface Template extends ClientCertificate {
  readonly purpose: 'authority' | 'serverAuth' | 'clientAuth';
  /** The name of the certificate's own key. `signer` names the key that signs it. */
  readonly key: string;
  readonly signer: string;
  readonly notBefore?: string;
}

const AUTHORITY = 'kubernetes';
const COMMENT = 'For the One Pod book only';

const authority: Template = {
  commonName: AUTHORITY,
  organizations: [],
  purpose: 'authority',
  key: 'ca',
  signer: 'ca',
};
const server: Template = {
  ...authority,
  commonName: 'kube-apiserver',
  purpose: 'serverAuth',
  key: 'apiserver',
};
const client = (subject: ClientCertificate): Template => ({
  ...subject,
  purpose: 'clientAuth',
  key: `user ${subject.commonName}`,
  signer: (subject.issuer ?? AUTHORITY) === AUTHORITY ? 'ca' : 'stranger',
});

const templates: Readonly<Record<string, Template>> = {
  'ca.crt': authority,
  'apiserver.crt': server,
  'admin.crt': client({ commonName: 'kubernetes-admin', organizations: ['system:masters'] }),
  // Another cluster's CA, with the same name as this cluster's but a different key.
  'other-ca.crt': { ...authority, key: 'other-ca', signer: 'other-ca' },
  'expired.crt': { ...server, ...pastValidity },
  'impostor.crt': { ...server, issuer: 'stranger', key: 'impostor', signer: 'stranger' },
};

export const certificateNames: readonly string[] = Object.keys(templates);

const [NULL, IA5_STRING, KEY_IDENTIFIER, DNS_NAME, IP_ADDRESS] = [0x05, 0x16, 0x80, 0x82, 0x87];
const [VERSION, EXTENSIONS] = [0xa0, 0xa3];

export class CertificateFiles {
  readonly #seed: number;
  readonly #keys = new Map<string, RsaKey>();

  constructor(seed: number) {
    this.#seed = seed;
  }

  /** Returns the certificate and key for one of `certificateNames`. */
  get(file: string): Identity {
    return this.#issue(templates[file] as Template);
  }

  ofClient(subject: ClientCertificate): Identity {
    return this.#issue(client(subject));
  }

  #key(owner: string): RsaKey {
    const key = this.#keys.get(owner) ?? new RsaKey(new RandomStream(this.#seed, `key of ${owner}`));
    this.#keys.set(owner, key);
    return key;
  }

  #issue(template: Template): Identity {
    const { issuer = AUTHORITY, notBefore = validity.notBefore, notAfter = validity.notAfter } = template;
    const [key, signer] = [this.#key(template.key), this.#key(template.signer)];
    const random = new RandomStream(this.#seed, `serial number ${template.key} ${notAfter}`);
    const signerId = template.signer === 'ca' ? hexToBytes(AUTHORITY_KEY_ID) : signer.modulus.subarray(-20);
    const publicKey = sequence(der(tags.integer, [0, ...key.modulus]), der(tags.integer, [...key.exponent]));
    const comment = encodeExtension(idOf('comment'), der(IA5_STRING, utf8(COMMENT)));
    const toBeSigned = sequence(
      der(VERSION, der(tags.integer, [2])),
      der(tags.integer, [1 + random.below(127), ...randomBytes(random, 8)]),
      algorithm('sha256WithRSAEncryption'),
      encodeName([[idOf('CN'), [issuer]]]),
      sequence(encodeTime(notBefore), encodeTime(notAfter)),
      encodeName([
        ...template.organizations.map((each) => [idOf('O'), [each]] as const),
        [idOf('CN'), [template.commonName]],
      ]),
      sequence(algorithm('rsaEncryption'), der(tags.bitString, [0], publicKey)),
      der(EXTENSIONS, sequence(...extensions(template, [...signerId]), comment)),
    );
    const signature = der(tags.bitString, [0, ...signer.sign(Uint8Array.from(toBeSigned))]);
    const bytes = Uint8Array.from(sequence(toBeSigned, algorithm('sha256WithRSAEncryption'), signature));
    return { certificate: new Certificate(bytes), key };
  }
}

/** One instance per simulation, so that each key is only generated once. */
export const certificateFiles: PerSimulation<CertificateFiles> = perSimulation(
  ({ seed }) => new CertificateFiles(seed),
);

function extensions({ purpose }: Template, signerId: Bytes): Bytes[] {
  if (purpose === 'authority')
    return [
      encodeExtension(idOf('subjectKeyIdentifier'), der(tags.octetString, signerId)),
      encodeExtension(idOf('basicConstraints'), sequence(der(tags.boolean, [0xff])), true),
    ];
  const names = sequence(
    ...serverNames.map((each) => der(DNS_NAME, utf8(each))),
    ...serverAddresses.map((each) => der(IP_ADDRESS, each.split('.').map(Number))),
  );
  return [
    // These bits mean digitalSignature and keyEncipherment. The 5 counts the unused bits.
    encodeExtension(idOf('keyUsage'), der(tags.bitString, [5, 0b1010_0000]), true),
    encodeExtension(idOf('extKeyUsage'), sequence(objectIdentifier(idOf(purpose)))),
    ...(purpose === 'serverAuth' ? [encodeExtension(idOf('subjectAltName'), names)] : []),
    encodeExtension(idOf('authorityKeyIdentifier'), sequence(der(KEY_IDENTIFIER, signerId))),
  ];
}

const sequence = (...parts: Bytes[]): Bytes => der(tags.sequence, ...parts);
const algorithm = (label: string): Bytes => sequence(objectIdentifier(idOf(label)), der(NULL));
const idOf = (label: string): string =>
  Object.keys(identifierNames).find((id) => identifierNames[id] === label) as string;
