/** What a client offers in its ClientHello, and what the API server picks from that. Source: Go's crypto/tls. */
import { allowsHttp2 } from '../../api/client/connection-reuse.ts';
import { cipherSuites, groups, namesOf, signatureSchemes, type versions } from './parameters.ts';

export interface TlsOffer {
  readonly versions: readonly (keyof typeof versions)[];
  readonly cipherSuites: readonly (keyof typeof cipherSuites)[];
  readonly groups: readonly (keyof typeof groups)[];
  readonly signatureSchemes: readonly (keyof typeof signatureSchemes)[];
  readonly certificateSchemes: readonly (keyof typeof signatureSchemes)[];
  readonly protocols: readonly string[];
  /** The host name for SNI. Empty if the client connects to an IP address. */
  readonly serverName: string;
}

export interface TlsChoice {
  readonly version: keyof typeof versions;
  readonly cipherSuite: keyof typeof cipherSuites;
  readonly group: keyof typeof groups;
  readonly protocol: string | undefined;
}

/** The TLS and HTTP/2 defaults that depend on the Go version that a client was built with. */
export interface ClientBuild {
  readonly godebug: string;
  readonly knowsMlDsa: boolean;
  readonly maxFrameSize: number;
}

/** The kubectl that we recorded: a distribution's package, built with Go 1.27 and older defaults. */
export const kubectlBuild: ClientBuild = {
  godebug: 'tlsmlkem=0,tlssecpmlkem=0,tlssha1=1',
  knowsMlDsa: true,
  maxFrameSize: 1 << 20,
};
/** A program that uses client-go, built with Go 1.26. */
export const clientGoBuild: ClientBuild = { godebug: '', knowsMlDsa: false, maxFrameSize: 1 << 14 };

const VERSIONS = ['TLS 1.3', 'TLS 1.2'] as const;
const PROTOCOLS = ['h2', 'http/1.1'];

export function offerOf(build: ClientBuild, env: Readonly<Record<string, string>>, host: string): TlsOffer {
  const godebug = Object.fromEntries(
    `${build.godebug},${env.GODEBUG ?? ''}`.split(',').map((setting) => setting.split('=')),
  );
  const isOff = (group: string) =>
    (godebug.tlsmlkem === '0' && group.includes('MLKEM')) ||
    (godebug.tlssecpmlkem === '0' && group.startsWith('SecP'));
  const schemes = namesOf(signatureSchemes).filter((name) => build.knowsMlDsa || !name.startsWith('mldsa'));
  return {
    versions: VERSIONS,
    cipherSuites: namesOf(cipherSuites),
    groups: namesOf(groups).filter((group) => !isOff(group)),
    signatureSchemes: schemes.filter((name) => godebug.tlssha1 === '1' || !name.endsWith('_sha1')),
    certificateSchemes: schemes,
    protocols: allowsHttp2(env) ? PROTOCOLS : [],
    serverName: /^[\d.]+$|:/.test(host) ? '' : host.replace(/\.$/, ''),
  };
}

/**
 * Picks the TLS parameters as an API server with default flags and an RSA key would. Throws Go's error if the
 * offer has no match.
 */
export function negotiate(
  offer: Readonly<Record<'versions' | 'cipherSuites' | 'groups' | 'protocols', readonly string[]>>,
): TlsChoice {
  const version = VERSIONS.find((name) => offer.versions.includes(name));
  if (!version) throw new Error('tls: protocol version not supported');
  const fits = (suite: string) =>
    version === 'TLS 1.3' ? !suite.includes('_WITH_') : suite.includes('_RSA_');
  const cipherSuite = namesOf(cipherSuites).find((name) => fits(name) && offer.cipherSuites.includes(name));
  const group = namesOf(groups).find(
    (name) => offer.groups.includes(name) && (version === 'TLS 1.3' || !name.includes('MLKEM')),
  );
  if (!cipherSuite || !group) throw new Error('tls: handshake failure');
  const protocol = PROTOCOLS.find((name) => offer.protocols.includes(name));
  if (!protocol && offer.protocols.length > 0) throw new Error('tls: no application protocol');
  return { version, cipherSuite, group, protocol };
}
