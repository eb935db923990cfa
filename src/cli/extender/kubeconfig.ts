/** Finds the current context in kubeconfig files, as kubectl does. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';
import { decodedText } from '../../runtime/bridge/decoded-text.ts';
import { UserError } from '../user-error.ts';

export interface ClusterEntry {
  server?: string;
  'certificate-authority'?: string;
  'certificate-authority-data'?: string;
  'insecure-skip-tls-verify'?: boolean;
  'tls-server-name'?: string;
  'proxy-url'?: string;
  extensions?: { name: string; extension: unknown }[];
}

export interface ExecEntry {
  apiVersion?: string;
  command: string;
  args?: string[] | null;
  env?: { name: string; value: string }[] | null;
  installHint?: string;
  interactiveMode?: string;
  provideClusterInfo?: boolean;
}

export interface UserEntry {
  'client-certificate'?: string;
  'client-certificate-data'?: string;
  'client-key'?: string;
  'client-key-data'?: string;
  token?: string;
  tokenFile?: string;
  username?: string;
  password?: string;
  as?: string;
  'as-uid'?: string;
  'as-groups'?: string[];
  'as-user-extra'?: Record<string, string[]>;
  exec?: ExecEntry;
  'auth-provider'?: { name: string; config?: Record<string, string> };
}

export interface KubeconfigFile {
  'current-context'?: string;
  contexts?: { name: string; context?: { cluster?: string; user?: string } }[];
  clusters?: { name: string; cluster?: ClusterEntry }[];
  users?: { name: string; user?: UserEntry }[];
}

export interface CurrentContext {
  readonly cluster: ClusterEntry & { server: string };
  readonly user: UserEntry;
  readonly userName: string | undefined;
  readonly userFile: string | undefined;
  /** The files that the context's name and its three entries come from. */
  readonly files: readonly string[];
}

export function readKubeconfig(file: string): KubeconfigFile {
  try {
    const content: KubeconfigFile =
      parse(decodedText(readFileSync(file)), { uniqueKeys: false, logLevel: 'error' }) ?? {};
    for (const list of ['contexts', 'clusters', 'users'] as const)
      if (!Array.isArray(content[list] ?? [])) throw new Error(`${list} should be a list`);
    return content;
  } catch (error) {
    // The rest of a YAML error quotes the file, which has secrets.
    throw new UserError(`Couldn't read the kubeconfig ${file}: ${(error as Error).message.split('\n')[0]}`);
  }
}

/** The first file that sets something wins. Paths are relative to the file that has them. */
export function currentContext(paths: readonly string[]): CurrentContext {
  const files = paths.map((path) => ({ path, content: readKubeconfig(path) }));
  const first = <T>(find: (content: KubeconfigFile) => T | undefined): { path?: string; found?: T } =>
    files.flatMap(({ path, content }) => {
      const found = find(content);
      return found ? [{ path, found }] : [];
    })[0] ?? {};
  const named = <T extends { name: string }>(list: T[] | undefined, name: string | undefined) =>
    list?.find((entry) => entry?.name === name);
  const name = first((content) => content['current-context']);
  const context = first(({ contexts }) => named(contexts, name.found)?.context);
  const cluster = first(({ clusters }) => named(clusters, context.found?.cluster)?.cluster);
  const user = first(({ users }) => named(users, context.found?.user)?.user);
  const server = cluster.found?.server;
  if (!cluster.found || !server)
    throw new UserError(
      'Your kubeconfig has no current context. Choose one with kubectl config use-context.',
    );
  makeAbsolute(cluster.found, ['certificate-authority'], cluster.path);
  makeAbsolute(user.found ?? {}, ['client-certificate', 'client-key', 'tokenFile'], user.path);
  // A command without a slash is looked up in PATH.
  if (user.found?.exec && /[\\/]/.test(user.found.exec.command))
    makeAbsolute(user.found.exec, ['command'], user.path);
  return {
    cluster: { ...cluster.found, server },
    user: user.found ?? {},
    userName: context.found?.user,
    userFile: user.path,
    files: [...new Set([name, context, cluster, user].flatMap(({ path }) => path ?? []))],
  };
}

function makeAbsolute<Field extends string>(
  entry: Partial<Record<Field, string>>,
  fields: readonly Field[],
  file = '',
): void {
  for (const field of fields) if (entry[field]) entry[field] = resolve(dirname(file), entry[field]);
}

/** kube-scheduler reads only one kubeconfig. If the context is spread over several, it gets a private copy until we exit. */
export function singleKubeconfig(paths: readonly string[]): string | undefined {
  const { cluster, user, files } = currentContext(paths);
  if (files.length === 1) return files[0];
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-extender-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const name = 'current';
  const merged: KubeconfigFile = {
    'current-context': name,
    contexts: [{ name, context: { cluster: name, user: name } }],
    clusters: [{ name, cluster }],
    users: [{ name, user }],
  };
  const path = join(folder, 'kubeconfig');
  // Go reads YAML 1.1, in which `off` without quotes is a boolean. JSON means the same in every version.
  writeFileSync(path, JSON.stringify({ apiVersion: 'v1', kind: 'Config', ...merged }), { mode: 0o600 });
  return path;
}
