// Priya wrote this, to save the team some typing.
import { type MutatingHook, type Pod, patched } from '#engine';

export const webhook: MutatingHook = {
  name: 'defaults.web.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review: ({ object }) => ({
    allowed: true,
    patch: patched(object, addDefaults),
  }),
};

function addDefaults(pod: Pod) {
  pod.metadata.labels ??= { team: 'otters' };
  share(pod, 'company-proxy', 'proxy');
  share(pod, 'company-certs', 'trust');
}

function share({ spec }: Pod, from: string, name: string) {
  const volume = { name, configMap: { name: from } };
  const mount = { name, mountPath: `/etc/${name}` };
  spec.volumes = [...(spec.volumes ?? []), volume];
  for (const c of spec.containers)
    c.volumeMounts = [...(c.volumeMounts ?? []), mount];
}
