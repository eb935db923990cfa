/** Loads the real scheduler's recordings in which a Pod fits no node, and turns them into cluster exports. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';

export interface UnfitCase {
  readonly name: string;
  readonly pod: Pod;
  /** All objects in the cluster except `pod`. */
  readonly objects: readonly KubeObject[];
  readonly pluginConfig: readonly object[] | undefined;
  /** The FailedScheduling message. */
  readonly message: string;
  /** The nodes that preemption could pick. */
  readonly picks: readonly string[];
  /** Why each checked node was rejected, by node name. */
  readonly filter: Readonly<Record<string, { readonly reasons: readonly string[] }>>;
}

interface Recorded {
  name: string;
  input: { pod: Pod; config?: { pluginConfig?: object[] } };
  expect?: {
    failedSchedulingMessage?: string;
    filter?: UnfitCase['filter'];
    preemption?: { picks?: string[] };
  };
}

export function loadUnfitCases(
  folder = join(import.meta.dirname, '../../../packages/simulator/tests/golden/recordings/scheduler'),
): UnfitCase[] {
  return readdirSync(folder)
    .filter((file) => file.endsWith('.json'))
    .flatMap((file) => {
      const { cases = [] } = JSON.parse(readFileSync(join(folder, file), 'utf8')) as { cases?: Recorded[] };
      return cases.flatMap(
        ({ name, input, expect: { failedSchedulingMessage: message, filter = {}, preemption } = {} }) => {
          if (!message) return [];
          const objects = Object.values<unknown>(input).filter(Array.isArray).flat();
          return [
            {
              name: `${file.replace('.json', '')}/${name}`,
              pod: input.pod,
              objects,
              pluginConfig: input.config?.pluginConfig,
              picks: preemption?.picks ?? [],
              message,
              filter,
            },
          ];
        },
      );
    });
}

export const configurationOf = (...profiles: object[]) => ({
  apiVersion: 'kubescheduler.config.k8s.io/v1',
  kind: 'KubeSchedulerConfiguration',
  profiles,
});

export const exportOf = ({ objects, pod, pluginConfig }: UnfitCase): object[] => [
  ...objects,
  pod,
  ...(pluginConfig ? [configurationOf({ pluginConfig })] : []),
];
