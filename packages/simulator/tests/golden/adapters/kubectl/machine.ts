/** Recreates the machine on which the real kubectl was recorded: its servers, certificates and caches. */
import type { ApiResponse } from '../../../../src/api/client/client.ts';
import type { Machine } from '../../../../src/kubectl/terminal/machine.ts';
import { loadSharedResponse } from './recorded-server.ts';
import type { KubectlCase } from './recording.ts';

const certificate = { issuer: 'ca', names: ['127.0.0.1'] };

export async function machineOf(recorded: KubectlCase, folder: string): Promise<Machine> {
  const { discoveryCacheWarm, openapiCacheWarm, requests } = recorded;
  const paths = [
    ...(discoveryCacheWarm ? ['/api', '/apis'] : []),
    ...(openapiCacheWarm ? ['/openapi/v3', '/openapi/v3/api/v1'] : []),
  ];
  const responses = new Map<string, ApiResponse>();
  for (const path of paths) {
    // A cached response's ETag and date are only recorded in the request that revalidates it.
    const revalidation = requests.find((request) => request.path.startsWith(`${path}?`));
    const { 'If-None-Match': etag, 'If-Modified-Since': modified } = revalidation?.headers ?? {};
    const body = await loadSharedResponse(folder, `discovery/${path.slice(1).replaceAll('/', '-')}.json`);
    responses.set(path, {
      status: 200,
      headers: { ...(etag && { etag }), ...(modified && { 'last-modified': modified }) },
      body,
    });
  }
  return {
    servers: {
      '127.0.0.1:6443': certificate,
      '127.0.0.1:8001': 'http',
      '127.0.0.1:8443': certificate,
      '127.0.0.1:8444': { ...certificate, notAfter: '2021-01-01T00:00:00Z' },
      '127.0.0.1:8445': { ...certificate, names: ['10.96.0.1', '172.18.0.2', 'kubernetes'] },
    },
    cache: {
      discovered: new Set(discoveryCacheWarm ? [8001, 8443, 9].map((port) => `127.0.0.1:${port}`) : []),
      responses,
    },
  };
}

const serviceAccountFiles = {
  '/var/run/secrets/kubernetes.io/serviceaccount/token': 'abcdef.0123456789abcdef',
  '/var/run/secrets/kubernetes.io/serviceaccount/namespace': 'default',
  '/var/run/secrets/kubernetes.io/serviceaccount/ca.crt': 'subject=CN=ca',
};

/** Returns a case's files, plus the certificates and keys that were present for every recording. */
export const filesOf = ({ files = {}, kubeconfig, env = {}, name }: KubectlCase): Record<string, string> => ({
  ...Object.fromEntries(
    ['ca', 'other-ca', 'admin', 'jane', 'old-admin', 'stranger'].flatMap((owner) => [
      [`~/.kube/pki/${owner}.crt`, `subject=CN=${owner}`],
      [`~/.kube/pki/${owner}.key`, `key=CN=${owner}`],
    ]),
  ),
  ...(env.KUBERNETES_SERVICE_HOST && !name.endsWith('-env-only') && serviceAccountFiles),
  ...(kubeconfig !== undefined && { '~/.kube/config': kubeconfig }),
  ...files,
});
