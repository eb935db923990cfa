/**
 * The byte viewer's explanations of a connection's messages and fields, keyed by their names in the engine.
 */
import type { Layer, ListedMessage } from '@one-pod/simulator/internal/wire/capture/listing.ts';

export const senders = { client: 'kubectl', server: 'API server' } as const;

export const phaseTitles: Readonly<Record<ListedMessage['phase'], string>> = {
  tcp: 'TCP handshake',
  handshake: 'TLS handshake',
  http: 'Requests and responses',
  stream: 'To and from the container',
  closing: 'Hanging up',
};

export const layerTitles: Readonly<Record<Layer['kind'], string>> = {
  unmasked: 'Unmasked',
  decrypted: 'Decrypted',
  record: 'On the network',
  packet: 'TCP packet',
};

const messages = new Map(
  Object.entries({
    SYN: 'kubectl asks to open a TCP connection.',
    'SYN, ACK': 'The server agrees to open the connection.',
    ACK: 'kubectl confirms, and the connection is open. Nothing is encrypted yet.',
    ClientHello: 'kubectl lists the kinds of encryption it supports, and sends its half of the key exchange.',
    ServerHello:
      'The server picks from kubectl’s list and sends its half of the key exchange. Now both can compute the keys.',
    ChangeCipherSpec: 'TLS 1.3 ignores this message. It’s sent because some old firewalls expect it.',
    EncryptedExtensions: 'The server sends the rest of its choices, such as the version of HTTP.',
    CertificateRequest: 'The server asks for your certificate, and says which CA it trusts.',
    'server Certificate':
      'The server says who it is. kubectl checks the dates, the address, and the CA’s signature.',
    'client Certificate':
      'kubectl sends your certificate, if you have one. It contains your username and groups.',
    CertificateVerify:
      'The sender signs the handshake so far, to prove that it has the certificate’s private key.',
    Finished:
      'This is a checksum of the handshake so far. If anyone changed a message in transit, it won’t match.',
    preface: 'kubectl starts HTTP/2 with a fixed greeting, and says how much data it can take.',
    SETTINGS: 'Each side announces its limits, and confirms the other side’s with an ACK.',
    WINDOW_UPDATE: 'The sender of this frame has room for more data.',
    'client HEADERS': 'A request starts with its method, path and headers. They’re compressed with HPACK.',
    'server HEADERS': 'A response starts with its status code and headers. They’re compressed with HPACK.',
    CONTINUATION: 'These headers didn’t fit into the previous frame.',
    'client DATA': 'This is the body of the request.',
    'server DATA': 'This is the body of the response. A long body takes several records.',
    'client PING': 'The server has been silent for 30 seconds, so kubectl checks that it’s still there.',
    'server PING': 'The server is still there. It sends the same eight bytes back.',
    RST_STREAM: 'kubectl cancels a request, such as a watch.',
    GOAWAY:
      'The server won’t take more requests on this connection. It’s shutting down, or you aren’t logged in.',
    request: 'In HTTP/1.1, a request is plain text.',
    response: 'In HTTP/1.1, a response is plain text.',
    chunk: 'This is the next part of a response. An empty chunk ends it.',
    'Switching Protocols': 'The server agrees to switch. From here on, either side can send at any time.',
    ready: 'An empty message tells kubectl that the channels are open.',
    stdin: 'This is input for the program in the container.',
    'end of stdin': 'kubectl has no more input for the program.',
    stdout: 'The program in the container has written this to its standard output.',
    stderr: 'The program in the container has written this to its standard error.',
    resize: 'kubectl tells the container the size of your terminal.',
    status: 'The program has ended. If it failed, kubectl gets the exit code from this message.',
    ping: 'kubectl checks every five seconds that the server is still there.',
    pong: 'The server is still there.',
    close: 'The sender closes the WebSocket.',
    'SPDY SYN_STREAM':
      'kubectl opens a stream in SPDY, the protocol that HTTP/2 grew out of. Data and errors each get their own.',
    'SPDY SYN_REPLY': 'The server accepts the stream.',
    'client port data':
      'A program sent these bytes to your local port, and kubectl passes them on to the Pod.',
    'server port data': 'This is the Pod’s answer. kubectl passes it on to the program on your computer.',
    'port error': 'The node couldn’t connect to the Pod’s port.',
    'end of stream': 'The sender has nothing more to send on this stream.',
    'SPDY RST_STREAM': 'The server closes a stream in both directions.',
    'SPDY PING': 'kubectl checks that the server is still there, and the server repeats the message.',
    'SPDY GOAWAY': 'The sender is about to close the connection.',
    bad_certificate:
      'kubectl doesn’t accept the server’s certificate, so it gives up before it sends a request.',
    close_notify: 'The sender ends its side of TLS.',
    'FIN, ACK': 'The sender closes its side of the TCP connection.',
    RST: 'kubectl has already exited, so your computer rejects the server’s last message.',
  }),
);

const fields = new Map(
  Object.entries({
    'IP header':
      'Routers use it to deliver the packet. It isn’t encrypted, so anyone along the way can see who’s talking.',
    'time to live': 'Each router subtracts one, and drops the packet at zero.',
    checksum: 'It catches accidental damage. It doesn’t stop an attacker, who can just compute a new one.',
    'TCP header': 'TCP uses it to put the bytes in order and to notice if some are missing.',
    'source port': 'Which program sent the packet. kubectl gets a new port for each connection.',
    'destination port': 'Which program the packet is for.',
    'sequence number':
      'The number of the first byte in this packet. Each side starts counting at a random number.',
    'acknowledgment number':
      'The number of the next byte that the sender expects. Everything before it has arrived.',
    flags:
      'SYN opens a connection, FIN closes it, and RST aborts it. ACK confirms bytes, and PSH marks the end of a write.',
    window: 'How many more bytes the sender has room for.',
    'maximum segment size': 'The most data that the sender can take in one packet.',
    'SACK permitted': 'If a packet is lost, the receiver may say which later ones did arrive.',
    timestamps:
      'The sender’s clock, and the latest timestamp from the other side. They’re used to measure the delay.',
    'window scale': 'From now on, the window is multiplied by two to the power of this number.',
    'TLS bytes': 'A packet can carry several TLS records, and a long record can take several packets.',

    'record header': 'TLS sends everything in records. Their first five bytes are never encrypted.',
    'record type': 'Every encrypted record says application_data here. Its real type is hidden inside.',
    'legacy version':
      'TLS 1.3 poses as an older version to get past old firewalls. The real version is in supported_versions.',
    length: 'The length of the next part, in bytes.',
    'encrypted data': 'Without the key, all you can learn from these bytes is how many there are.',
    'authentication tag':
      'A checksum that you can only compute with the key. If one bit changes, the record is rejected.',
    'message type': 'Each kind of handshake message has a number.',
    random: 'These bytes make each handshake different, so an old one can’t be replayed.',
    'session ID': 'Left over from TLS 1.2. kubectl sends random bytes, and the server repeats them.',
    'cipher suites': 'The kinds of encryption that kubectl supports. The last three are for TLS 1.3.',
    'cipher suite': 'A way to encrypt records, together with a hash function for making the keys.',
    compression:
      'TLS 1.3 doesn’t allow compression, because the size of compressed data can give away secrets.',
    extensions: 'Options that were added to TLS over the years. Each has a type, a length and a value.',
    server_name:
      'The name of the server that kubectl wants. Anyone along the way can read it in the ClientHello.',
    ec_point_formats: 'How public keys are written. It only matters for TLS 1.2.',
    renegotiation_info: 'It prevents an attack on TLS 1.2, and doesn’t matter for TLS 1.3.',
    extended_master_secret: 'It prevents an attack on TLS 1.2, and doesn’t matter for TLS 1.3.',
    signed_certificate_timestamp:
      'Asks for proof that the certificate is in a public log. A cluster’s own certificates aren’t.',
    status_request: 'Asks for proof that the certificate hasn’t been revoked. Kubernetes doesn’t send any.',
    supported_groups: 'The kinds of key exchange that kubectl supports.',
    signature_algorithms: 'The kinds of signatures that the sender accepts in the handshake.',
    signature_algorithms_cert: 'The kinds of signatures that the sender accepts on certificates.',
    application_layer_protocol_negotiation: 'The protocol to use after the handshake. h2 means HTTP/2.',
    supported_versions: 'kubectl lists its versions of TLS, and the server picks one.',
    key_share:
      'A number based on the sender’s secret. The other side combines it with its own secret to get the keys.',
    certificate_authorities: 'The server trusts client certificates from these CAs.',
    tbsCertificate: 'The part of the certificate that the CA has signed.',
    issuer: 'The name of the CA that signed this certificate.',
    notBefore: 'The certificate isn’t valid before this time.',
    notAfter: 'The certificate expires at this time.',
    subject: 'The certificate’s owner. For a user, CN is the username, and O is a group.',
    subjectPublicKeyInfo: 'The owner’s public key. It’s used to check the signature in CertificateVerify.',
    extKeyUsage: 'Whether the certificate is for a server or a client.',
    subjectAltName: 'The server’s names and addresses. The one in your kubeconfig has to be among them.',
    comment: 'Anyone can compute the keys for this run from its seed, so don’t use them anywhere else.',
    signatureValue: 'The CA’s signature. It no longer matches if anything in the certificate changes.',
    'handshake signature': 'It covers both sides’ random bytes, so it’s useless for any other connection.',
    'verify data':
      'The other side computes the same bytes from its keys and the messages it saw, and compares them.',

    'frame length':
      'HTTP/2 sends everything in frames. This is how many bytes follow the frame’s nine-byte header.',
    'frame type': 'Each kind of frame has a number: 0 is DATA, 1 is HEADERS, and 4 is SETTINGS.',
    body: 'Objects travel as JSON, or in a binary format called protobuf, which starts with the letters k8s.',
    'frame flags':
      'END_HEADERS means that the headers are complete. END_STREAM ends the whole request or response.',
    stream: 'Which request the frame belongs to: 1, 3, 5 and so on. Stream 0 is the connection itself.',
    increment: 'The other side may send this many more bytes of DATA. This is called flow control.',
    ENABLE_PUSH: 'Whether the server may send responses that kubectl didn’t ask for.',
    INITIAL_WINDOW_SIZE: 'How many bytes of a body the other side may send before it needs a WINDOW_UPDATE.',
    MAX_FRAME_SIZE: 'The largest frame that the sender accepts.',
    MAX_HEADER_LIST_SIZE: 'How many bytes of headers the sender accepts at once.',
    MAX_CONCURRENT_STREAMS: 'How many requests can be open on this connection at the same time.',
    HEADER_TABLE_SIZE: 'How many bytes of earlier headers the sender is willing to remember.',
    NO_RFC7540_PRIORITIES: 'The server ignores HTTP/2’s original way to rank requests.',
    'table size': 'kubectl confirms how many bytes of earlier headers both sides remember.',
    'header from the table':
      'Both sides keep a table of common and recent headers, so a number can stand for a whole header.',
    'name from the table': 'The header’s name is in a table that both sides keep, so its number is enough.',
    'new name': 'This name isn’t in the table yet, so it’s spelled out.',
    'new value': 'A length, then the text. In compressed text, common letters take only five or six bits.',
    ':authority': 'The server’s address, from your kubeconfig.',
    ':method': 'What to do: GET reads, POST creates, PUT and PATCH change, and DELETE deletes.',
    ':path': 'Which objects the request is about. Options follow the question mark.',
    ':status': 'How the request went: 200 means OK, 201 means created, and 400 or more is an error.',
    accept: 'The formats that kubectl would like the response in.',
    'accept-encoding': 'The server may compress its response. It only does that for large ones.',
    authorization: 'Your credentials. Anyone who can read this header can pose as you.',
    'content-type': 'The format of the body.',
    'content-length': 'The size of the body, in bytes.',
    'user-agent': 'The program that sent the request, and its version.',
    'kubectl-command': 'The command that you typed, without its arguments.',
    'kubectl-session': 'A random ID that’s the same for all requests from one command.',
    'audit-id': 'You can use this ID to find the request in the audit log.',
    'x-kubernetes-pf-flowschema-uid': 'The rule that decided how important the request is.',
    'x-kubernetes-pf-prioritylevel-uid':
      'The request’s priority level. It decides who has to wait when the server is busy.',
    'content-encoding': 'The body is compressed, because it’s large.',
    upgrade: 'The protocol to use on this connection after the response.',
    'sec-websocket-key':
      'Random bytes. The server answers with their hash, to show that it knows WebSockets.',
    'sec-websocket-accept': 'A hash of kubectl’s key. It shows that the server knows WebSockets.',
    'sec-websocket-protocol': 'The format of the messages on this WebSocket.',
    'WebSocket header': 'A WebSocket sends everything in frames, each with a type and a length.',
    opcode: 'The second digit is the type: 2 is data, 8 is close, 9 is ping, and a is pong.',
    'payload length': 'How many bytes follow the header. The highest bit says whether they’re masked.',
    'masking key':
      'A client scrambles each payload with four random bytes, so that a proxy can’t mistake it for an HTTP request.',
    'masked payload': 'Each byte is XORed with a byte of the masking key. Choose Unmasked to read them.',
    channel:
      'The first byte says what a message is: 0 is stdin, 1 is stdout, 2 is stderr, and 3 is the status.',
    text: 'kubectl and the API server pass these bytes on without changing them.',
    'SPDY stream': 'Which stream the frame belongs to. Each connection to a forwarded port gets two.',
    'SPDY flags': 'FIN means that this is the sender’s last frame on the stream.',
    'SPDY headers': 'They say what the stream is for. A real kubectl compresses them with zlib.',
    '"image"': 'The image for this container.',
    '"managedFields"': 'The API server notes who set which field. kubectl usually hides this part.',
  }),
);

/** The fields to highlight when a message opens, in order of preference. */
export const highlights = [
  'public key',
  'subject',
  'authority',
  'handshake signature',
  'verify data',
  ':path',
  ':status',
  '"image"',
  'upgrade',
  'streamtype',
  'text',
  '"status"',
  'masked payload',
  'encrypted data',
  'flags',
  'protocol',
  'INITIAL_WINDOW_SIZE',
];

export function explainMessage({ from, name }: ListedMessage): string {
  const [first = ''] = name.split(', ');
  return messages.get(name) ?? messages.get(`${from} ${first}`) ?? messages.get(first) ?? '';
}

export const explainField = (name: string): string | undefined => fields.get(name);
