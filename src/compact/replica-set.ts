import type { KubeObject, Labels } from './objects.ts';

export interface ReplicaSet extends KubeObject {
  spec: KubeObject['spec'] & {
    /** How many Pods there should be. */
    replicas: number;
    /** The Pods with these labels count. */
    selector: { matchLabels: Labels };
    /** What a new Pod looks like. */
    template: Omit<KubeObject, 'kind'>;
  };
}

/** A new Pod for this set. The API server ends its name. */
export function podOf(set: ReplicaSet): KubeObject {
  const { metadata, spec = {} } = set.spec.template;
  const naming = {
    name: '',
    generateName: `${set.metadata.name}-`,
  };
  return {
    kind: 'Pod',
    metadata: { ...metadata, ...naming },
    spec,
  };
}
