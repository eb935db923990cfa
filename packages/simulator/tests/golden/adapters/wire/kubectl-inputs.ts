/**
 * Reconstructs kubectl's kubeconfig, input files and standard input from its recorded connections, because a
 * recording doesn't include them.
 */
import { unpackTar } from '../../../../src/api/encoding/tar.ts';
import { absolutePath } from '../../../../src/kubectl/load-kubeconfig.ts';
import { apiServerCertificate } from '../../../../src/kubectl/rest/local-machine.ts';
import type { RecordedExchange } from './exchanges.ts';
import { flagValuesOf, reconstructInputFiles } from './input-files.ts';
import { textOn } from './recorded-streams.ts';
import { extensionOf, messageOf, type RecordedConnection, type WireRecording } from './recording.ts';
import type { StandIns } from './stand-ins.ts';
import { streamMessages } from './stream-messages.ts';

/** The length of the TLS record with a CertificateVerify, which only a client with a certificate sends. */
const SIGNATURE_BYTES = 281;

export interface KubectlInputs {
  readonly files: Readonly<Record<string, string>>;
  readonly stdin: string;
}

export const serverNameOf = (connection: RecordedConnection): string =>
  String(extensionOf(messageOf(connection, 'client', 'ClientHello'), 0) ?? '');

/**
 * Returns the client's certificate in the engine's text format, or '' if it had none. If the handshake wasn't
 * decrypted, assumes that any certificate is the administrator's.
 */
export function certificateOf(connection: RecordedConnection): string {
  const message = messageOf(connection, 'client', 'Certificate');
  const shown = message?.certificates?.[0];
  const signs = connection.tlsRecords.some(
    ({ dir, length }) => dir === 'client' && length === SIGNATURE_BYTES,
  );
  if (!message) return signs ? 'subject=O=system:masters,CN=kubernetes-admin' : '';
  return shown ? `subject=${shown.subject}\nissuer=${shown.issuer}` : '';
}

export async function reconstructKubectlInputs(
  recording: WireRecording,
  env: Readonly<Record<string, string>>,
  exchanges: readonly RecordedExchange[],
  standIns: StandIns,
): Promise<KubectlInputs> {
  const { argv, connections } = recording;
  const { '-': piped, ...files } = await reconstructInputFiles(argv, exchanges, standIns);
  const stdin = textOn(connections.flatMap(streamMessages), 'client', 'stdin');
  const source =
    argv.includes('cp') && argv.slice(argv.indexOf('cp') + 1).find((word) => !word.startsWith('-'));
  return {
    stdin: piped ?? stdin,
    files: {
      ...kubeconfigFiles(recording, env, exchanges[0]),
      ...files,
      ...(source && copiedFiles(source, stdin)),
    },
  };
}

function kubeconfigFiles(
  { argv, server, connections: [first = { tlsRecords: [] }] }: WireRecording,
  env: Readonly<Record<string, string>>,
  exchange: RecordedExchange | undefined,
): Record<string, string> {
  const flag = (name: string) => flagValuesOf(argv, `--${name}`)[0];
  const names = {
    cluster: flag('cluster') ?? 'c',
    user: flag('user') ?? 'u',
    context: flag('context') ?? 'x',
  };
  const [authority, certificate, key] = [
    flag('certificate-authority') ?? '/ca.crt',
    flag('client-certificate') ?? '/client.crt',
    flag('client-key') ?? '/client.key',
  ];
  const serverName = serverNameOf(first);
  const isRefused = first.tlsRecords.some(
    ({ dir, alert }) => dir === 'client' && alert === 'bad_certificate',
  );
  const isInsecure =
    !isRefused && !apiServerCertificate.names.includes(serverName || new URL(server).hostname);
  const cluster = {
    server,
    'tls-server-name': serverName,
    'disable-compression': exchange !== undefined && !exchange.request.headers['accept-encoding'],
    ...(isInsecure ? { 'insecure-skip-tls-verify': true } : { 'certificate-authority': authority }),
  };
  const user = {
    ...(certificateOf(first) && { 'client-certificate': certificate, 'client-key': key }),
    // Without any credentials, kubectl would ask for a username.
    ...(!exchange && !certificateOf(first) && { token: 'unknown' }),
    ...identityIn(exchange),
  };
  const namespace = /\/namespaces\/([^/]+)\//.exec(exchange?.path ?? '')?.[1];
  const config = {
    clusters: [{ name: names.cluster, cluster }],
    users: [{ name: names.user, user }],
    contexts: [{ name: names.context, context: { cluster: names.cluster, user: names.user, namespace } }],
    'current-context': names.context,
  };
  // Make the certificate and key paths absolute, or they'd be resolved from the kubeconfig's folder.
  return {
    [flag('kubeconfig') ?? env['KUBECONFIG']?.split(':')[0] ?? '~/.kube/config']: JSON.stringify(
      config,
      (name, value) => (/certificate|key/.test(name) ? absolutePath(value) : value),
    ),
    [authority]: `subject=CN=${isRefused ? 'another' : apiServerCertificate.issuer}`,
    [certificate]: certificateOf(first),
    [key]: 'key',
  };
}

/** Reads a kubeconfig user's credentials and impersonation settings from a request's headers. */
function identityIn(exchange: RecordedExchange | undefined): object {
  const { headers = {}, allHeaders = [] } = exchange?.request ?? {};
  const [scheme, secret = ''] = headers['authorization']?.split(' ') ?? [];
  const [username, password] = Buffer.from(secret, 'base64').toString().split(/:(.*)/s);
  return {
    ...(scheme === 'Bearer' && { token: secret }),
    ...(scheme === 'Basic' && { username, password }),
    as: headers['impersonate-user'],
    'as-uid': headers['impersonate-uid'],
    'as-groups': allHeaders.flatMap(([name, value]) => (name === 'impersonate-group' ? value : [])),
  };
}

/** Reconstructs the local files that `kubectl cp` uploaded, from the tar archive that it sent. */
function copiedFiles(source: string, archive: string): Record<string, string> {
  const files = unpackTar(archive)?.filter(({ kind }) => kind === 'file') ?? [];
  if (files.length === 0) return source.includes(':') ? {} : { [source]: '' };
  return Object.fromEntries(files.map(({ name, text }) => [name.replace(/^[^/]+/, source), text]));
}
