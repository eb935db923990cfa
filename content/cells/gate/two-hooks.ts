import { Cluster, display, type MutatingHook } from '#engine';

// Returns a webhook that adds this value at this path.
const adding = (
  name: string,
  path: string,
  value: unknown,
): MutatingHook => ({
  name: `${name}.example.com`,
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review({ object: { metadata } }) {
    const pod = metadata.name ?? 'no name';
    display(`${name} gets ${pod} (${metadata.generateName})`);
    const patch = [{ op: 'add' as const, path, value }];
    return { allowed: true, patch };
  },
});

const notes = '/metadata/annotations';
const owner = adding('owner', notes, { owner: 'ops' });
const key = 'example.com~1team';
const team = adding('team', `${notes}/${key}`, 'web');
const mutating = [owner, team];

const cluster = new Cluster({ admission: { mutating } });
const output = '-o jsonpath={.metadata.annotations}';
display(await cluster.kubectl(`create -f pod.yaml ${output}`));
