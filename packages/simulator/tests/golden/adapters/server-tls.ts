/** Compares the API server's TLS negotiation with a recording: versions, cipher suites, groups and ALPN. */
import { clientGoBuild, negotiate, offerOf, type TlsChoice } from '../../../src/wire/tls/negotiation.ts';
import { extensionTypes } from '../../../src/wire/tls/parameters.ts';
import type { Adapter, Comparison } from '../adapter.ts';
import { extensionOf, messageOf, type RecordedConnection } from './wire/recording.ts';

type Offer = Parameters<typeof negotiate>[0];
type Attempts = readonly { readonly suite?: string; readonly group?: string; readonly result: string }[];

const defaultOffer = offerOf(clientGoBuild, {}, '');

/** `0x0017 secp256r1 (P-256)` becomes `secp256r1`. */
const nameOf = (text = ''): string => text.replace(/^0x\w+ | \(.*/g, '');

function tryNegotiating(offer: Partial<Offer>, describe = (_: TlsChoice) => 'accepted'): string {
  try {
    return describe(negotiate({ ...defaultOffer, ...offer }));
  } catch (error) {
    return `refused: ${(error as Error).message}`;
  }
}

const compareAttempts = (attempts: Attempts, offer: (name: string) => Partial<Offer>): Comparison => ({
  expected: attempts,
  actual: attempts.map((attempt) => ({
    ...attempt,
    result: tryNegotiating(offer(nameOf(attempt.suite ?? attempt.group))),
  })),
});

const comparisons: Readonly<Record<string, (recorded: never) => Comparison>> = {
  alpnChosen: (expected: string) => ({ expected, actual: negotiate(defaultOffer).protocol }),
  groupsOneByOne: (attempts: Attempts) => compareAttempts(attempts, (group) => ({ groups: [group] })),
  tls12Suites: (attempts: Attempts) =>
    compareAttempts(attempts, (suite) => ({ versions: ['TLS 1.2'], cipherSuites: [suite] })),
  serverChoosesAmongClassicGroups: (group: string) => ({
    expected: nameOf(group),
    actual: negotiate({
      ...defaultOffer,
      groups: defaultOffer.groups.filter((name) => !name.includes('MLKEM')),
    }).group,
  }),
  versions: (expected: Record<string, string>) => ({
    expected,
    actual: Object.fromEntries(
      Object.keys(expected).map((version) => [
        version,
        tryNegotiating({ versions: [version] }, ({ cipherSuite }) => `accepted, ${cipherSuite}`),
      ]),
    ),
  }),
};

function compareHandshake(connection: RecordedConnection): Comparison {
  const {
    supported_versions,
    supported_groups,
    key_share,
    application_layer_protocol_negotiation: alpn,
  } = extensionTypes;
  const names = (list: unknown) => ((list ?? []) as string[]).map(nameOf);
  const hello = messageOf(connection, 'client', 'ClientHello');
  const answer = (name: string) => messageOf(connection, 'server', name);
  const serverHello = answer('ServerHello');
  const share = answer('ServerKeyExchange') ?? (extensionOf(serverHello, key_share) as { group: string });
  return {
    expected: {
      version: names(extensionOf(serverHello, supported_versions))[0] ?? 'TLS 1.2',
      cipherSuite: nameOf(serverHello?.cipherSuite),
      group: nameOf(share.group),
      protocol: names(extensionOf(answer('EncryptedExtensions') ?? serverHello, alpn))[0],
    },
    actual: negotiate({
      versions: names(extensionOf(hello, supported_versions)),
      cipherSuites: names(hello?.cipherSuites),
      groups: names(extensionOf(hello, supported_groups)),
      protocols: names(extensionOf(hello, alpn)),
    }),
  };
}

export const serverTls: Adapter = {
  set: 'wire',
  reads: (content) =>
    typeof content === 'object' &&
    content !== null &&
    ('tls12Suites' in content || 'groupsOneByOne' in content),
  *cases(content) {
    for (const [name, recorded] of Object.entries(content as object)) {
      const compare = recorded?.tlsRecords ? compareHandshake : comparisons[name];
      if (compare) yield { topic: 'server-tls', name, compare: () => compare(recorded as never) };
    }
  },
};
