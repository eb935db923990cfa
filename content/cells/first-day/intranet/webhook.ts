import { type MutatingHook, patched } from '#engine';

// Your team's Pods need the company's certificates.
const configMap = { name: 'company-certs' };
const volume = { name: 'certs', configMap };
const mount = { name: 'certs', mountPath: '/etc/company' };

export const webhook: MutatingHook = {
  name: 'certs.web.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review({ object }) {
    const patch = patched(object, ({ spec }) => {
      spec.volumes = [...(spec.volumes ?? []), volume];
      for (const c of spec.containers)
        c.volumeMounts = [...(c.volumeMounts ?? []), mount];
    });
    return { allowed: true, patch };
  },
};
