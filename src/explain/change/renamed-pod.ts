import type { KubeObject, TraceEvent } from '#engine';

/** Returns a sentence about the first Pod that mutating admission renamed, if there is one. */
export function describeRenamedPod(events: readonly TraceEvent[]): string | undefined {
  for (const { kind, data } of events) {
    if (kind !== 'admission.mutated') continue;
    const [before, after] = [data.before, data.object] as (Partial<KubeObject> | undefined)[];
    const [oldName, newName] = [before?.metadata?.name, after?.metadata?.name];
    if (after?.kind === 'Pod' && oldName && newName && oldName !== newName)
      return `The Pod is now called ${newName}, so the program can’t find it as ${oldName}.`;
  }
  return undefined;
}
