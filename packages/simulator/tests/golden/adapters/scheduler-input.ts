/** The input of a recorded scheduling case. The engine's adapter and the recorder both use it. */
import type { Pod } from '../../../src/api/generated/core-v1.ts';
import type { KubeObject } from '../../../src/api/object.ts';
import type { SchedulerConfiguration } from '../../../src/scheduler/configuration/scheduler-configuration.ts';

export interface RecordedInput {
  readonly config?: Pick<SchedulerConfiguration, 'percentageOfNodesToScore'> &
    Pick<NonNullable<SchedulerConfiguration['profiles']>[number], 'plugins' | 'pluginConfig'>;
  readonly startNodeIndex?: number;
  readonly nodes?: readonly KubeObject[];
  readonly pods?: readonly Pod[];
  readonly nominatedPods?: readonly Pod[];
  readonly pod: Pod;
}

/** Fills in each Pod's namespace, UID and schedulerName, as there's no API server here to default them. */
export function completeInput<Input extends RecordedInput>(input: Input): Input {
  const { pod, pods = [], nominatedPods = [] } = input;
  return {
    ...input,
    pod: completePod(pod),
    pods: pods.map(completePod),
    nominatedPods: nominatedPods.map(completePod),
  };
}

function completePod(pod: Pod | undefined): Pod {
  if (!pod?.metadata?.name) throw new Error('The input needs a "pod", and each Pod needs a metadata.name.');
  const { name, namespace = 'default', uid = `${namespace}-${name}` } = pod.metadata;
  return {
    ...pod,
    metadata: { ...pod.metadata, namespace, uid },
    spec: { schedulerName: 'default-scheduler', ...pod.spec },
  };
}
