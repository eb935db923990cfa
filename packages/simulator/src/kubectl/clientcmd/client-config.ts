/**
 * Picks the server, the user and the namespace from the kubeconfig files and the flags.
 * Source: k8s.io/client-go/tools/clientcmd, client_config.go and merged_client_builder.go.
 */

import { Files, type LoadedKubeconfig, loadConfig } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import type { Kubeconfig } from './kubeconfig.ts';

/** Matches the flags that change how kubectl connects or logs, such as `--server` and `-v`. */
const overriding =
  /^(as|certificate|client|cluster|context|disable|insecure|password|request|server|tls|token|user|username|v)(-|$)/;

/**
 * Reads the kubeconfig files. Returns undefined if the simulator's default kubeconfig applies unchanged.
 * Otherwise, returns a function that builds the config. That function throws a CommandError for a bad config.
 */
export async function clientConfig(session: Session): Promise<(() => Kubeconfig) | undefined> {
  const { environment, flags } = session;
  const files = new Files(environment.files);
  // Don't throw yet. A broken kubeconfig is only an error for commands that use the kubeconfig.
  const loaded = await loadConfig(session, files).catch((error: Error) => error);
  const { names = [] } = loaded as Partial<LoadedKubeconfig>;
  const isBuiltIn = names.length === 1 && !names.some((name) => files.has(name));
  if (isBuiltIn && !flags.names.some((name) => overriding.test(name))) return undefined;
  const { buildRestConfig } = await environment.sim.load(() => import('./rest-config.ts'));
  return () => buildRestConfig(session, files, loaded);
}
