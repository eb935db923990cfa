/**
 * Handles kubeconfig paths that don't exist or are folders. Source: k8s.io/client-go/tools/clientcmd,
 * loader.go and config.go.
 */

import { CommandError } from '../errors/errors.ts';
import { logVerbose } from '../errors/klog.ts';
import {
  absolutePath,
  expandHome,
  type Files,
  type LoadedKubeconfig,
  loadConfig,
} from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import { emptyConfig } from './config-file.ts';

export function isFolder({ environment }: Session, path: string): boolean {
  const prefix = `${absolutePath(path)}/`.replace('//', '/');
  // Folders only exist as prefixes of file paths. The two dummy files make `.` and `~/.kube` always exist.
  return ['./file', '~/.kube/file', ...Object.keys(environment.files ?? {})].some((name) =>
    absolutePath(name.replace(/\/$/, '/file')).startsWith(prefix),
  );
}

/** Throws a CommandError if `--kubeconfig` or KUBECONFIG names a folder. */
export function refuseFolders(session: Session): void {
  const names = session.flags.get('kubeconfig') || session.environment.env?.KUBECONFIG || '';
  const folder = expandHome(names.split(':').find((name) => name && isFolder(session, name)) ?? '');
  if (folder) throw new CommandError(`error loading config file "${folder}": read ${folder}: is a directory`);
}

/** Loads the kubeconfigs for `kubectl config`, which treats a missing file as empty. */
export async function loadStartingConfig(session: Session, files: Files): Promise<LoadedKubeconfig> {
  refuseFolders(session);
  const explicit = session.flags.get('kubeconfig');
  const isMissing =
    explicit && !files.has(explicit) && absolutePath(explicit) !== absolutePath('~/.kube/config');
  const loaded = isMissing
    ? { names: [], configs: [], config: emptyConfig }
    : await loadConfig(session, files);
  logLoaded(session, loaded.names);
  return loaded;
}

export function logLoaded(session: Session, names: readonly string[]): void {
  const listed = session.environment.env?.KUBECONFIG;
  if (listed && names.length === 0 && !session.flags.get('kubeconfig'))
    logVerbose(
      session,
      1,
      'loader.go:141',
      `Config not found: ${listed.split(':').filter(Boolean).join(', ')}`,
    );
  for (const name of names)
    logVerbose(session, 6, 'loader.go:407', `Config loaded from file:  ${expandHome(name)}`);
}
