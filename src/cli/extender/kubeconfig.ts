/** Finds the current context in kubeconfig files, as kubectl does. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parse } from 'yaml';
import { decodeLikeKubectl } from '../../runtime/bridge/decoded-text.ts';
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
  /** The files that supplied `current-context` and the context, cluster and user entries. */
  readonly files: readonly string[];
}

export function readKubeconfig(file: string): KubeconfigFile {
  try {
    const content: KubeconfigFile =
      parse(decodeLikeKubectl(readFileSync(file)), { uniqueKeys: false, logLevel: 'error' }) ?? {};
    for (const list of ['contexts', 'clusters', 'users'] as const)
      if (!Array.isArray(content[list] ?? [])) throw new Error(`${list} should be a list`);
    return content;
  } catch (error) {
    // Only show the first line. The rest of a YAML error quotes the file, which has secrets.
    throw new UserError(`Couldn't read the kubeconfig ${file}: ${(error as Error).message.split('\n')[0]}`);
  }
}

/**
 * Loads the current context from a list of kubeconfig files. The first file that defines an entry wins, and
 * relative paths are resolved against that file.
 */
export function loadCurrentContext(paths: readonly string[]): CurrentContext {
  const files = paths.map((path) => ({ path, content: readKubeconfig(path) }));
  const findFirst = <T>(find: (content: KubeconfigFile) => T | undefined): { path?: string; found?: T } =>
    files.flatMap(({ path, content }) => {
      const found = find(content);
      return found ? [{ path, found }] : [];
    })[0] ?? {};
  const named = <T extends { name: string }>(list: T[] | undefined, name: string | undefined) =>
    list?.find((entry) => entry?.name === name);
  const name = findFirst((content) => content['current-context']);
  const context = findFirst(({ contexts }) => named(contexts, name.found)?.context);
  const cluster = findFirst(({ clusters }) => named(clusters, context.found?.cluster)?.cluster);
  const user = findFirst(({ users }) => named(users, context.found?.user)?.user);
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

/**
 * Returns the path of one kubeconfig with the whole current context, because kube-scheduler only reads one. A
 * context that spans several files is merged into a private temporary file, which is deleted on exit.
 */
export function ensureSingleKubeconfig(paths: readonly string[]): string | undefined {
  const { cluster, user, files } = loadCurrentContext(paths);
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
  // Write JSON, because Go reads YAML 1.1, in which an unquoted `off` is a boolean.
  writeFileSync(path, JSON.stringify({ apiVersion: 'v1', kind: 'Config', ...merged }), { mode: 0o600 });
  return path;
}
