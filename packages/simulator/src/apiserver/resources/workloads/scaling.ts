/** The `scale` subresource of the kinds that manage replicated Pods. */

import type { KubeObject } from '../../../api/object.ts';
import { labelsText } from '../../../api/selector-text.ts';
import type { Scaling } from '../../endpoints/scale-of.ts';
import type { Subresource } from '../../resource.ts';
import { selectorCell } from '../columns.ts';

export const scaleSubresource = (scaling: Scaling): Record<'scale', Subresource> => ({
  scale: {
    // This empty strategy only enables GET, PUT and PATCH. `connect` handles those requests.
    update: {},
    scaling,
    connect: async (context, resource) => {
      const { answerScale } = await context.server.sim.load(() => import('../../endpoints/scale.ts'));
      return answerScale(context, resource, scaling);
    },
  },
});

interface Scalable extends KubeObject {
  spec?: { replicas?: number; selector?: object };
  status?: { replicas?: number };
}

const emptyIfNone = (text: string): string => (text === '<none>' ? '' : text);

/**
 * Returns the functions that read and write a workload's replica count.
 * @param selectorIsMap whether the selector is a plain map of labels, as in a ReplicationController
 */
export const workloadScaling = (selectorIsMap = false): Scaling => ({
  replicasPath: '.spec.replicas',
  read: (object) => {
    const { spec = {}, status } = object as Scalable;
    const selector = selectorIsMap
      ? labelsText(spec.selector as Record<string, string> | undefined)
      : selectorCell(spec.selector);
    return { replicas: spec.replicas ?? 0, current: status?.replicas ?? 0, selector: emptyIfNone(selector) };
  },
  write: (draft, replicas) => {
    const scalable = draft as Scalable;
    scalable.spec = { ...scalable.spec, replicas };
  },
});
