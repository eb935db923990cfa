/** `kubectl version`. Reports the same client build as the real kubectl that the tests compare with. */

import { goJson } from '../../api/encoding/go-values.ts';
import { toYaml } from '../../api/encoding/yaml.ts';
import { KUBERNETES_VERSION, MINOR_VERSION } from '../../api/kubernetes-version.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { withErrorPrefix } from '../errors/printed-error.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { sendGet } from './requests.ts';

export const versionFlags: FlagSpecs = { client: { kind: 'bool' }, output: { kind: 'string', short: 'o' } };

const clientVersion = {
  major: '1',
  minor: `${MINOR_VERSION}`,
  gitVersion: `v${KUBERNETES_VERSION}`,
  gitCommit: 'bb826b1d48562f110659e64e8ec444327433db95',
  gitTreeState: 'clean',
  buildDate: '1970-01-01T00:00:00Z',
  goVersion: 'go1.26.8',
  compiler: 'gc',
  platform: 'linux/amd64',
};
const kustomizeVersion = 'v5.8.1';

const fetchServerVersion = (session: Session): Promise<typeof clientVersion> =>
  sendGet(session, '/version', { query: { timeout: '32s' }, accept: accept.any, client: 'discovery' });

/** Prints the client and server versions. The client's is printed even if the server doesn't answer. */
export async function version(session: Session): Promise<void> {
  const { flags } = session;
  const output = flags.get('output');
  if (flags.args.length > 0) throw new CommandError(`extra arguments: [${flags.args.join(' ')}]`);
  if (!['', 'json', 'yaml'].includes(output)) throw new CommandError(`--output must be 'yaml' or 'json'`);
  const shouldAskServer = !flags.on('client') && session.config.server !== '';
  let serverVersion: typeof clientVersion | undefined;
  try {
    if (shouldAskServer) serverVersion = await fetchServerVersion(session);
  } finally {
    const all = { clientVersion, kustomizeVersion, ...(serverVersion && { serverVersion }) };
    if (output) session.stdout += `${output === 'json' ? goJson(all, '  ', false) : toYaml(all)}\n`;
    else {
      session.stdout += `Client Version: ${clientVersion.gitVersion}\nKustomize Version: ${kustomizeVersion}\n`;
      if (serverVersion) session.stdout += `Server Version: ${serverVersion.gitVersion}\n`;
    }
  }
}

/**
 * Implements `--match-server-version`: throws unless the server was built from the same commit as kubectl.
 */
export async function matchVersion(session: Session): Promise<void> {
  const server = await withErrorPrefix("couldn't read version from server: ", fetchServerVersion(session));
  const compared = ['gitVersion', 'gitCommit', 'gitTreeState'] as const;
  if (compared.every((key) => server[key] === clientVersion[key])) return;
  throw new CommandError(
    `server version (&${asGoStruct(server)}) differs from client version (${asGoStruct(clientVersion)})`,
  );
}

function asGoStruct({ major, minor, ...others }: typeof clientVersion): string {
  const optional = {
    emulationMajor: '',
    emulationMinor: '',
    minCompatibilityMajor: '',
    minCompatibilityMinor: '',
  };
  const fields = Object.entries({ major, minor, ...optional, ...others });
  return `version.Info{${fields.map(([key, value]) => `${key[0]?.toUpperCase()}${key.slice(1)}:${quote(value)}`).join(', ')}}`;
}
