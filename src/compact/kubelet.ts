import { type Client, podPath } from './client.ts';

export async function kubelet(
  api: Client,
  name: string,
): Promise<void> {
  await api.send('POST', '/nodes', {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name },
    status: { allocatable: { pods: '3' } },
  });

  const mine = `fieldSelector=spec.nodeName=${name}`;
  await api.watch(`/pods?watch=true&${mine}`, async (pod) => {
    if (pod.status?.phase !== 'Pending') return;
    // This image stands for one that can't start.
    const image = pod.spec?.containers?.[0]?.image ?? '';
    if (/(^|\/)broken(:|$)/.test(image)) return;
    // A real kubelet would start the containers here.
    const ready = { type: 'Ready', status: 'True' };
    await api.send('PUT', `${podPath(pod)}/status`, {
      ...pod,
      status: { phase: 'Running', conditions: [ready] },
    });
  });
}
