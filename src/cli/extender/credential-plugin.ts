/** Runs the command that a kubeconfig names under `exec`, such as a cloud's login tool. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { isatty } from 'node:tty';
import { jsonIfValid } from '@one-pod/simulator/api/encoding/json-if-valid.ts';
import type { ClusterEntry, ExecEntry } from './kubeconfig.ts';

/** The `status` of an ExecCredential. */
export interface Credential {
  readonly token?: string | undefined;
  readonly clientCertificateData?: string;
  readonly clientKeyData?: string;
  readonly expirationTimestamp?: string;
}

export async function runCredentialPlugin(exec: ExecEntry, cluster: ClusterEntry): Promise<Credential> {
  const { command, apiVersion, interactiveMode, installHint = '' } = exec;
  const interactive = interactiveMode !== 'Never' && isatty(0);
  if (interactiveMode === 'Always' && !interactive)
    throw new Error(`the credential plugin ${command} needs a terminal`);
  const spec = { interactive, ...(exec.provideClusterInfo && { cluster: clusterInfo(cluster) }) };
  const env = {
    ...process.env,
    ...Object.fromEntries((exec.env ?? []).map(({ name, value }) => [name, value])),
    KUBERNETES_EXEC_INFO: JSON.stringify({ kind: 'ExecCredential', apiVersion, spec }),
  };
  // Inherit stderr, where an interactive login prints the URL to open and the code to enter.
  const plugin = spawn(command, exec.args ?? [], {
    env,
    stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'inherit'],
  });
  const [output, [exitCode]] = await Promise.all([text(plugin.stdout), once(plugin, 'close')]).catch(
    (error: Error) => {
      throw new Error(
        `couldn't run the credential plugin ${command}: ${error.message}. ${installHint}`.trim(),
      );
    },
  );
  if (exitCode !== 0) throw new Error(`the credential plugin ${command} exited with code ${exitCode}`);
  // Don't report a syntax error, because its message would quote the secret.
  const credential = (jsonIfValid(output) as { status?: Credential } | null | undefined)?.status;
  if (credential?.token || credential?.clientCertificateData) return credential;
  throw new Error(`the credential plugin ${command} didn't print a token or a certificate`);
}

function clusterInfo({ extensions, 'certificate-authority': file, ...cluster }: ClusterEntry): object {
  return {
    ...(file && { 'certificate-authority-data': readFileSync(file, 'base64') }),
    ...cluster,
    config: extensions?.find(({ name }) => name === 'client.authentication.k8s.io/exec')?.extension,
  };
}
