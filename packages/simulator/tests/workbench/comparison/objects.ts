/** Builds the objects in a scheduler comparison's cluster file. A node's zone is its name's first letter. */
import { toYaml } from '../../../src/api/encoding/yaml.ts';

export const ZONE = 'topology.kubernetes.io/zone';

export const node = (name: string, spec = {}, metadata = {}, status = {}) => ({
  kind: 'Node',
  metadata: { name, labels: { [ZONE]: name[0] }, ...metadata },
  spec,
  status: { allocatable: { cpu: 4, memory: '8Gi' }, ...status },
});

export const containers = (cpu: number) => [{ name: 'c', resources: { requests: { cpu } } }];

export const pod = (name: string, spec = {}, metadata = {}, status = {}) => ({
  kind: 'Pod',
  metadata: { name, labels: { app: name.replace(/-\d+$/, '') }, ...metadata },
  spec: { containers: containers(1), ...spec },
  status,
});

export const ownedBy = (kind: string, name: string) => ({ ownerReferences: [{ kind, name }] });

export const fileOf = (objects: readonly object[]): string =>
  objects.map((object) => toYaml(object)).join('---\n');
