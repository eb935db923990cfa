/** Finds a container's config.json in the trace. */

import type { OciSpec } from '../../runc/oci-spec.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { defaultProfile } from '../spec/seccomp-profiles.ts';

/** The config.json of the Pod's newest container, or of the newest with the given name. Throws if there's none. */
export function specOfContainer(events: Iterable<TraceEvent>, pod: string, container?: string): OciSpec {
  const [name, namespace = 'default'] = pod.split('/').reverse();
  let newest: OciSpec | undefined;
  for (const event of events) {
    if (event.kind !== 'runc.called' || event.data.operation !== 'create') continue;
    const spec = event.data.spec as OciSpec;
    const annotation = (key: string): string | undefined => spec.annotations[`io.kubernetes.cri.${key}`];
    if (annotation('sandbox-name') !== name || annotation('sandbox-namespace') !== namespace) continue;
    const containerName = annotation('container-name');
    if (container ? container === (containerName ?? 'pause') : containerName) newest = spec;
  }
  if (newest) return completeSpec(newest);
  throw new Error(
    `${pod} doesn't have a container${container ? ` ${container}` : ''} yet. Wait for it with await cluster.until({ pod: '${name}', phase: 'Running' }).`,
  );
}

/**
 * Adds the full seccomp profile to a sandbox's spec. The list of system calls is only added when someone
 * reads the spec, to keep it out of the page's initial download.
 */
export const completeSpec = (spec: OciSpec): OciSpec =>
  spec.annotations['io.kubernetes.cri.container-type'] === 'sandbox' && spec.linux.seccomp
    ? { ...spec, linux: { ...spec.linux, seccomp: defaultProfile(spec.process.capabilities.bounding) } }
    : spec;
