/** Warns the user when an object is stored with a field that isn't simulated. */
import type { KubeObject } from '../../api/object.ts';
import { notesOf } from '../../sim/notes.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Trace } from '../../trace/trace.ts';

const WITH_SPECS =
  /^\/registry\/(pods|services\/specs|controllers|\w+sets|deployments|\w*jobs|persistentvolume\w+)\//;

/**
 * A quick check for objects that may use an unsimulated field. The full table in fields.ts only loads after a
 * match, which keeps the page's initial download small.
 */
export const RARE_FIELDS: RegExp =
  /"(host|hostIP|service|httpHeaders|scheme|claims|resourceClaims|mountPropagation|mountOptions|dnsConfig|supplementalGroupsPolicy|fsGroupChangePolicy|nfs|iscsi|fc|flexVolume|dataSource\w*|volumeAttributesClassName|loadBalancerSourceRanges|healthCheckNodePort|kubernetes.io\/\w+-bandwidth)":|"cpu":"\d+[A-Z]/;

export function watchForUnsimulatedFields(sim: Simulation, trace: Trace): void {
  trace.subscribe(({ kind, data }) => {
    if (kind !== 'etcd.put' || !WITH_SPECS.test(data.key)) return;
    const object = data.value as KubeObject & { readonly spec?: object };
    if (!RARE_FIELDS.test(JSON.stringify([object.spec, object.metadata.annotations]))) return;
    sim.spawn('notes', async () => {
      const { fieldNotes } = await sim.load(() => import('./field-notes.ts'));
      for (const note of fieldNotes(object)) notesOf(sim).add(note);
    });
  });
}
