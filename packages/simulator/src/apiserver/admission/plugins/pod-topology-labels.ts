/**
 * Copies a node's zone and region labels to the Pods that are assigned to it. Usually the plugin labels the
 * Binding (the scheduler's request to assign a Pod), and the API server copies those labels to the Pod.
 * If a Pod is created with a `nodeName`, the plugin labels the Pod directly.
 * Source: plugin/pkg/admission/podtopologylabels, 1.36.4.
 */
import { type AdmissionPlugin, type Binding, concerns, type Node, type Pod } from '#engine';

const labels = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region'];

const nodeOf = (object: unknown): string | undefined =>
  (object as Binding).target?.name ?? (object as Pod).spec?.nodeName;

export const PodTopologyLabels = {
  name: 'PodTopologyLabels',
  handles: (attributes) =>
    attributes.operation === 'CREATE' &&
    concerns(attributes, 'pods', 'pods/binding') &&
    nodeOf(attributes.object) !== undefined,

  admit({ object }, { server }) {
    const node = server.lookup<Node>('', 'nodes', '', nodeOf(object) ?? '');
    for (const label of labels) {
      const value = node?.metadata.labels?.[label];
      if (value !== undefined) object.metadata.labels = { ...object.metadata.labels, [label]: value };
    }
  },
} satisfies AdmissionPlugin;
