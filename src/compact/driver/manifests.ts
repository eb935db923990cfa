/** Objects for the files that a check's commands name. */
import type { Labels } from '../objects.ts';

export function replicaSet(
  name: string,
  replicas: number,
  labels: Labels = { app: name },
  onlyInTemplate: Labels = {},
): object {
  const containers = [{ name: 'nginx', image: 'nginx' }];
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: { name },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels: { ...labels, ...onlyInTemplate } }, spec: { containers } },
    },
  };
}

export const node = (name: string, pods: number, labels: Labels = {}): object => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels },
  status: { allocatable: { pods: `${pods}` } },
});
