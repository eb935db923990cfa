/**
 * Groups a recorded handshake into flights. A flight is the messages that one side sends before it waits for
 * the other.
 */

export interface Flight {
  readonly from: 'client' | 'server';
  readonly messages: readonly HandshakeMessage[];
}

export interface HandshakeMessage {
  /** The message's type, such as `SYN`, `ClientHello` or `POST`. */
  readonly name: string;
  /** The subject's common name, if the message is a certificate. */
  readonly of?: string;
  /** The size without the lower layers' headers. Only TLS handshake messages have one. */
  readonly bytes?: number;
  readonly encrypted: boolean;
}

/** The fields that this module reads from a file in packages/simulator/tests/golden/recordings/wire. */
export interface WireRecording {
  readonly tcp: readonly { readonly dir: Flight['from']; readonly flags: string; readonly len: number }[];
  readonly connections: readonly {
    readonly tlsRecords: readonly {
      readonly dir: Flight['from'];
      readonly encrypted?: boolean;
      readonly handshake?: readonly {
        readonly message: string;
        readonly length: number;
        readonly certificates?: readonly { readonly subject: string }[];
      }[];
    }[];
    readonly http2?: readonly {
      readonly dir: Flight['from'];
      readonly headers?: readonly (readonly [string, string])[];
    }[];
  }[];
}

/** In TLS each message of the handshake has a header of 4 bytes: its type and its length. */
const HEADER_BYTES = 4;

/** Returns the flights from the first SYN to the first request. Throws if the recording has no request. */
export function readFlights({ tcp, connections: [connection] }: WireRecording): Flight[] {
  const firstContent = tcp.findIndex(({ len }) => len > 0);
  const segments = tcp.slice(0, firstContent).map(({ dir, flags }) => ({
    from: dir,
    message: { name: flags.replace(',', ', '), encrypted: false },
  }));
  const handshake = (connection?.tlsRecords ?? []).flatMap(({ dir, encrypted = false, handshake = [] }) =>
    handshake.map(({ message, length, certificates }) => ({
      from: dir,
      message: {
        name: message,
        ...(certificates && { of: commonName(certificates[0]?.subject) }),
        bytes: length + HEADER_BYTES,
        encrypted,
      },
    })),
  );
  const request = connection?.http2?.find(({ headers }) => headers);
  const method = request?.headers?.find(([name]) => name === ':method')?.[1];
  if (!request || !method) throw new Error('no request follows the handshake in this recording');
  const flights: { from: Flight['from']; messages: HandshakeMessage[] }[] = [];
  const first = { from: request.dir, message: { name: method, encrypted: true } };
  for (const { from, message } of [...segments, ...handshake, first]) {
    if (flights.at(-1)?.from !== from) flights.push({ from, messages: [] });
    flights.at(-1)?.messages.push(message);
  }
  return flights;
}

const commonName = (subject = ''): string => /CN=([^,]*)/.exec(subject)?.[1] ?? subject;
