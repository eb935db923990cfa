/** `kubectl cluster-info`. Source: k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo.go. */

import type { Service } from '../../api/generated/core-v1.ts';
import type { KubeList } from '../../api/object.ts';
import { withListContext } from '../resource/lists.ts';
import { resolveTargets } from '../resource/targets.ts';
import type { Session } from '../session.ts';
import { sendGet } from './requests.ts';

export async function clusterInfo(session: Session): Promise<void> {
  const { server } = session.config;
  try {
    await printAddresses(session, server);
  } finally {
    session.stdout += "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n";
  }
}

async function printAddresses(session: Session, server: string): Promise<void> {
  await resolveTargets(session, ['services']);
  const query = { labelSelector: 'kubernetes.io/cluster-service=true' };
  const path = `/api/v1/namespaces/${session.flags.get('namespace') || 'kube-system'}/services`;
  const { items } = await sendGet<KubeList<Service>>(session, path, { query }).catch((error: unknown) => {
    throw withListContext(error, '/v1, Resource=services', query);
  });
  session.stdout += `Kubernetes control plane is running at ${server}\n`;
  for (const service of items ?? []) {
    const { name = '', namespace, labels } = service.metadata;
    const address = addressOf(service, `${server}/api/v1/namespaces/${namespace}`);
    session.stdout += `${labels?.['kubernetes.io/name'] ?? name} is running at ${address}\n`;
  }
}

/** The URL of the Service's load balancer, or else its URL on the API server's proxy. */
function addressOf({ metadata, spec, status }: Service, root: string): string {
  const [balancer] = status?.loadBalancer?.ingress ?? [];
  const ports = spec?.ports ?? [];
  if (balancer)
    return ports.map(({ port }) => `http://${balancer.ip || balancer.hostname}:${port} `).join('');
  const [first] = ports;
  const scheme = first?.name === 'https' || first?.port === 443 ? 'https:' : '';
  const port = first?.name || scheme ? `:${first?.name ?? ''}` : '';
  return `${root}/services/${scheme}${metadata.name}${port}/proxy`;
}
