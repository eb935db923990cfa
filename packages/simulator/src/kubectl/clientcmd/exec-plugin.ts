/** Runs the program that a kubeconfig names for credentials. Source: k8s.io/client-go/plugin/pkg/client/auth/exec. */

import { TransportError } from '../../api/client/transport-error.ts';
import { base64 } from '../../api/encoding/base64.ts';
import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { goTimeError, utcTime } from '../../api/go-json/go-time.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { readYaml } from '../../api/go-yaml/read-yaml.ts';
import { quote } from '../command-line/flags.ts';
import { shellQuoted } from '../command-line/shell-words.ts';
import { CommandError } from '../errors/errors.ts';
import { loadPreference } from '../kuberc/kuberc-file.ts';
import { Files } from '../load-kubeconfig.ts';
import { parseJsonOrThrow } from '../resource/json-input.ts';
import type { Session } from '../session.ts';
import { keyPairError, parseCertificate } from './certificate-text.ts';
import { describeNonObject, unregisteredKindError } from './config-decoding.ts';
import type { ClusterEntry, ExecConfig } from './config-file.ts';
import type { Credentials, TlsConfig } from './kubeconfig.ts';

interface ExecCredential {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly status?: {
    readonly expirationTimestamp?: string;
    readonly token?: string;
    readonly clientCertificateData?: string;
    readonly clientKeyData?: string;
  };
}

const COMMAND_NOT_FOUND = 127;

const advice = `It looks like you are trying to use a client-go credential plugin that is not installed.

To learn more about this feature, consult the documentation available at:
      https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins`;

const credentialError = (why: string): TransportError => new TransportError(`getting credentials: ${why}`);

/**
 * Runs a credential plugin, and parses its output. The plugin can be a shell script, or a command of the
 * simulated shell, such as `cat`.
 */
export async function runCredentialPlugin(
  session: Session,
  exec: ExecConfig,
  cluster: ClusterEntry,
  tls: TlsConfig,
): Promise<Credentials> {
  const { environment } = session;
  const { command = '', apiVersion = '', interactiveMode, installHint } = exec;
  const hasTerminal = environment.terminal?.types === true && environment.stdin === undefined;
  if (interactiveMode === 'Always' && !hasTerminal)
    throw credentialError('exec plugin cannot support interactive mode: standard input is not a terminal');
  checkPolicy(session, command);
  const spec = {
    ...(exec.provideClusterInfo && { cluster: clusterInfo(cluster, tls) }),
    interactive: hasTerminal && interactiveMode !== 'Never',
  };
  const info = `${JSON.stringify({ kind: 'ExecCredential', apiVersion, spec })}\n`;
  const variables = [...(exec.env ?? []), { name: 'KUBERNETES_EXEC_INFO', value: info }];
  const isScript = command.includes('/') && new Files(environment.files).has(command);
  // Simulated files have no permissions, so a file counts as executable if it starts with `#!`.
  if (isScript && !new Files(environment.files).read(command).startsWith('#!'))
    throw credentialError(`exec: fork/exec ${command}: permission denied`);
  const argv = [
    'env',
    ...variables.map(({ name, value }) => `${name}=${value}`),
    ...(isScript ? ['sh'] : []),
    command,
    ...(exec.args ?? []),
  ];
  const { stdout, stderr, exitCode, files } = await environment.shell(argv.map(shellQuoted).join(' '));
  if (exitCode === COMMAND_NOT_FOUND && !isScript) {
    if (command.includes('/')) throw credentialError(`exec: fork/exec ${command}: no such file or directory`);
    throw credentialError(
      [`exec: executable ${command} not found`, advice, installHint].filter(Boolean).join('\n\n'),
    );
  }
  session.stderr += stderr;
  if (files) session.files = { ...session.files, ...files };
  if (exitCode !== 0) throw credentialError(`exec: executable ${command} failed with exit code ${exitCode}`);
  return extractCredentials(parseExecCredential(stdout), apiVersion);
}

/** Throws if the kuberc file's `credentialPluginPolicy` forbids this plugin. */
function checkPolicy({ flags, environment }: Session, command: string): void {
  const { preference } = loadPreference(flags.get('kuberc'), environment);
  const policy = preference?.credentialPluginPolicy;
  if (policy === 'DenyAll')
    throw credentialError(`plugin ${quote(command)} not allowed: policy set to "DenyAll"`);
  const isListed = preference?.credentialPluginAllowlist?.some((entry) => entry.command === command);
  if (policy === 'Allowlist' && !isListed)
    throw credentialError(`${quote(command)} is not permitted by the credential plugin allowlist`);
}

const clusterInfo = (cluster: ClusterEntry, { serverName, insecure, authority }: TlsConfig): object => ({
  server: cluster.server,
  'tls-server-name': serverName,
  ...(insecure && { 'insecure-skip-tls-verify': true }),
  ...(authority && { 'certificate-authority-data': base64(authority) }),
  'proxy-url': cluster['proxy-url'],
  config:
    cluster.extensions?.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.extension ?? null,
});

function parseExecCredential(stdout: string): ExecCredential {
  try {
    const value = /^\s*\{/.test(stdout)
      ? parseJsonOrThrow(stdout, "couldn't get version/kind; json parse error: ")
      : (readYaml(stdout).value ?? {});
    if (jsonKind(value) !== 'object') throw new CommandError(describeNonObject(value));
    checkFields(value as ExecCredential);
    return value as ExecCredential;
  } catch (error) {
    throw error instanceof ParseError || error instanceof CommandError
      ? credentialError(`decoding stdout: ${error.message}`)
      : error;
  }
}

/** Throws a CommandError if Go couldn't decode the fields as an ExecCredential. */
function checkFields({ apiVersion = '', kind = 'ExecCredential', status }: ExecCredential): void {
  if (kind !== 'ExecCredential')
    throw unregisteredKindError(kind, apiVersion, 'pkg/client/auth/exec/exec.go:64');
  for (const field of ['token', 'clientCertificateData', 'clientKeyData'] as const) {
    const type = jsonKind(status?.[field] ?? '');
    if (type !== 'string')
      throw new CommandError(
        `json: cannot unmarshal ${type} into Go struct field ExecCredentialStatus.status.${field} of type string`,
      );
  }
  const error = status?.expirationTimestamp && goTimeError(String(status.expirationTimestamp), 0);
  if (error) throw new CommandError(error);
}

function extractCredentials(
  { apiVersion = 'client.authentication.k8s.io/__internal', status }: ExecCredential,
  wanted: string,
): Credentials {
  if (apiVersion !== wanted)
    throw credentialError(
      `exec plugin is configured to use API version ${wanted}, plugin returned version ${apiVersion}`,
    );
  if (!status) throw credentialError("exec plugin didn't return a status field");
  const { token, clientCertificateData: certificate, clientKeyData: key, expirationTimestamp } = status;
  if (!token && !certificate && !key)
    throw credentialError("exec plugin didn't return a token or cert/key pair");
  if (!certificate !== !key) throw credentialError('exec plugin returned only certificate or key, not both');
  const error = certificate && keyPairError(String(certificate), String(key));
  if (error) throw credentialError(`failed parsing client key/certificate: ${error}`);
  return {
    ...(token && { headers: { authorization: `Bearer ${token}` } }),
    ...(certificate && { certificate: parseCertificate(certificate) }),
    ...(expirationTimestamp && { expiresAt: utcTime(expirationTimestamp, 0) }),
  };
}
