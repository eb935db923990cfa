/**
 * Returns the config for kubectl inside a Pod, which uses the Pod's service account token. Returns undefined
 * elsewhere. Source: rest.InClusterConfig.
 */

import type { Files } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import { type Kubeconfig, SERVICE_ACCOUNT } from './kubeconfig.ts';
import { readSystemCas, validateCaFile } from './trusted-cas.ts';

export function inClusterConfig(session: Session, files: Files): Kubeconfig | undefined {
  const { environment, flags } = session;
  const { env = {} } = environment;
  const mounted = (name: string): string => {
    const path = `${SERVICE_ACCOUNT}/${name}`;
    return files.has(path) ? files.read(path).trim() : '';
  };
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = env;
  if (!host || !port || !mounted('token')) return undefined;
  const caFile = flags.get('certificate-authority');
  if (caFile) validateCaFile(files.read(caFile));
  return {
    path: SERVICE_ACCOUNT,
    context: '',
    cluster: '',
    server: `https://${host}:${port}`,
    user: '',
    namespace: env.POD_NAMESPACE || mounted('namespace') || 'default',
    headers: { authorization: `Bearer ${flags.get('token') || mounted('token')}` },
    tls: { authority: caFile ? files.read(caFile) : mounted('ca.crt') || readSystemCas(session, files) },
  };
}
