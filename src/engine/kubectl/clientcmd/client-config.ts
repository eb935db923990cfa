/**
 * From kubeconfigs and flags to one server, one user and one namespace.
 * Source: k8s.io/client-go/tools/clientcmd, client_config.go and merged_client_builder.go.
 */

import type { Kubeconfig } from '../kubeconfig.ts';
import type { Session } from '../session.ts';

/** The flags that change how kubectl connects, and what it says about that. */
const overriding =
  /^(as|certificate|client|cluster|context|disable|insecure|password|request|server|tls|token|user|username|v)(-|$)/;

/**
 * Reads the files. Returns undefined if they and the flags leave the administrator's kubeconfig as it is. The function
 * throws a CommandError in kubectl's words for what can't be used.
 */
export async function clientConfig(session: Session): Promise<(() => Kubeconfig) | undefined> {
  const { environment, flags } = session;
  const { sim, files = {}, env, kubeconfig } = environment;
  const overrides = flags.names.some((name) => overriding.test(name));
  const mayDiffer = flags.get('kubeconfig') || env?.KUBECONFIG || Object.keys(files).length > 0;
  if (kubeconfig.context && !overrides && !mayDiffer) return undefined;
  return (await sim.load(() => import('./rest-config.ts'))).ownConfig(session, overrides);
}
