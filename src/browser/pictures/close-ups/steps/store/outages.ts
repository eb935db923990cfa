/** Checks whether a component was down at a given point in a run. */
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';

/** Whether one of these components or nodes was stopped or cut off when an event happened. */
function isDown(run: Run, names: readonly string[], event: number): boolean {
  const down = new Set<string>();
  for (const { id, kind, data } of ofKind(run.events, 'fault.began', 'fault.ended')) {
    const name = 'component' in data ? data.component : 'node' in data ? data.node : '';
    if (id > event) break;
    if (kind === 'fault.began') down.add(name);
    else down.delete(name);
  }
  return names.some((name) => down.has(name));
}

export const isSchedulerDown = (run: Run, event: number): boolean => isDown(run, ['kube-scheduler'], event);

export const isKubeletDown = (run: Run, node: string, event: number): boolean =>
  isDown(run, [node, `kubelet/${node}`], event);
