/**
 * Step 2, kubeconfig: finds the kubeconfig files and merges them.
 * Source: k8s.io/client-go/tools/clientcmd, loader.go (`ClientConfigLoadingRules.Load`) and merge.go.
 */
import { base64 } from '../api/encoding/base64.ts';
import type { Config } from './clientcmd/config-file.ts';
import type { Kubeconfig } from './clientcmd/kubeconfig.ts';
import { CommandError } from './errors/errors.ts';
import type { Session } from './session.ts';

const HOME = '/home/user';
const WORKING_DIRECTORY = `${HOME}/work`;

const isDefaultPath = (path: string): boolean => absolutePath(path) === `${HOME}/.kube/config`;

/** The files that a command can read, by absolute path. */
export class Files {
  readonly #texts: ReadonlyMap<string, string>;

  constructor(files: Readonly<Record<string, string>> = {}) {
    this.#texts = new Map(
      Object.entries(files)
        .filter(([name]) => !name.endsWith('/'))
        .map(([name, text]) => [absolutePath(name), text]),
    );
  }

  has(path: string): boolean {
    return this.#texts.has(absolutePath(path));
  }

  /** Returns the paths of the files that are directly in a folder. */
  list(folder: string): string[] {
    return [...this.#texts.keys()].filter((path) => absolutePath('..', path) === absolutePath(folder));
  }

  /** Returns a file's text. Throws a CommandError if the file doesn't exist. */
  read(path: string): string {
    const text = this.#texts.get(absolutePath(path));
    if (text === undefined) throw new CommandError(`open ${path}: no such file or directory`);
    return text;
  }
}

export function absolutePath(path: string, folder: string = WORKING_DIRECTORY): string {
  const expanded = path.replace(/^~\//, `${HOME}/`);
  const from = expanded.startsWith('/') ? expanded : `${folder}/${expanded}`;
  const parts: string[] = [];
  for (const part of from.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

export interface LoadedKubeconfig {
  /** The path of each loaded file. Paths keep the spelling from `--kubeconfig` or `KUBECONFIG`. */
  readonly names: readonly string[];
  /** The contents of each file. */
  readonly configs: readonly Config[];
  readonly config: Config;
}

/**
 * Loads the file that `--kubeconfig` names, which has to exist. Without that flag, it loads the files in `KUBECONFIG`
 * and skips the missing ones. Without either, it loads `~/.kube/config`. Throws a CommandError.
 */
export async function loadConfig(session: Session, files: Files): Promise<LoadedKubeconfig> {
  const { environment, flags } = session;
  const explicit = flags.get('kubeconfig');
  if (explicit && !files.has(explicit) && !(isDefaultPath(explicit) && environment.kubeconfig.context))
    throw new CommandError(`stat ${explicit}: no such file or directory`);
  const listed = environment.env?.KUBECONFIG ?? '';
  const named = explicit ? [explicit] : listed ? [...new Set(listed.split(':'))] : ['~/.kube/config'];
  const names: string[] = [];
  const configs: Config[] = [];
  for (const name of named.filter(Boolean)) {
    const config = await readConfig(name, files, session);
    if (!config) continue;
    names.push(name);
    configs.push(config);
  }
  return { names, configs, config: merge(configs) };
}

async function readConfig(name: string, files: Files, session: Session): Promise<Config | undefined> {
  const { kubeconfig, sim } = session.environment;
  const path = absolutePath(name);
  if (!files.has(path))
    return isDefaultPath(path) && kubeconfig.context ? buildDefaultConfig(kubeconfig) : undefined;
  return sim.load(async () =>
    (await import('./clientcmd/config-decoding.ts')).parseConfig(session, expandHome(name), files.read(path)),
  );
}

/**
 * Merges the files. If two define a cluster, user or context with the same name, the first one's whole entry
 * wins.
 */
function merge(configs: readonly Config[]): Config {
  const first = <T>(maps: readonly ReadonlyMap<string, T>[]): ReadonlyMap<string, T> =>
    new Map(maps.toReversed().flatMap((map) => [...map]));
  return {
    clusters: first(configs.map(({ clusters }) => clusters)),
    users: first(configs.map(({ users }) => users)),
    contexts: first(configs.map(({ contexts }) => contexts)),
    currentContext: configs.map(({ currentContext }) => currentContext).find(Boolean) ?? '',
  };
}

/** Builds the default `~/.kube/config`. To replace that file, pass your own in `CommandOptions.files`. */
export function buildDefaultConfig({ context, cluster, server, user, certificate }: Kubeconfig): Config {
  const credentials = certificate && {
    'client-certificate-data': base64(
      `subject=O=${certificate.organizations.join(', O=')}, CN=${certificate.commonName}\n`,
    ),
    'client-key-data': base64('of the certificate beside it\n'),
  };
  return {
    clusters: new Map([
      [cluster, { server, 'certificate-authority-data': base64('subject=CN=kubernetes\n') }],
    ]),
    users: new Map([[user, credentials ?? {}]]),
    contexts: new Map([[context, { cluster, user }]]),
    currentContext: context,
  };
}

/** A file's name as it appears in messages, with `~` expanded. */
export const expandHome = (name: string): string => name.replace(/^~/, HOME);
