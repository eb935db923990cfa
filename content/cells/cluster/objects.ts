import type * as real from '#engine';
import type { Pod as CompactPod } from '../../../src/compact/cluster/objects.ts';

export type { Node } from '../../../src/compact/cluster/objects.ts';
export {
  hasLabels,
  type Labels,
} from '../../../src/compact/objects.ts';

/** Has a real Pod's fields, although we only use a few. */
export interface Pod extends CompactPod {
  metadata: WithRest<CompactPod['metadata'], real.ObjectMeta>;
  spec: WithRest<Omit<Spec, 'containers'>, RealSpec> & {
    containers: [Container, ...Container[]];
  };
}

type Spec = CompactPod['spec'];
type RealSpec = Omit<real.PodSpec, 'containers'>;
type Container = WithRest<
  Omit<Spec['containers'][0], 'ports'>,
  real.Container
>;
type WithRest<Ours, Real> = Ours & Omit<Real, keyof Ours>;
