/** Notes for the kubectl prompt about images that the engine can't run, and replaces with a placeholder. */
import { fullImageName, imageReference, parseReference } from '../api/image-reference.ts';
import { imageExists } from '../containerd/images/image-names.ts';
import { hasStandInProgram, isKnownApp } from '../containerd/images/image-programs.ts';
import { isInCatalog, originalOf } from '../containerd/images/registry.ts';
import type { Trace } from '../trace/trace.ts';

/** An object with containers, or with a template for one. */
interface Workload {
  readonly spec?: Partial<Record<'template' | 'jobTemplate', Workload>> &
    Partial<
      Record<'initContainers' | 'containers' | 'ephemeralContainers', readonly { readonly image?: string }[]>
    >;
}

function imagesOf({ spec }: Workload = {}): string[] {
  if (!spec) return [];
  const containers = [spec.initContainers, spec.containers, spec.ephemeralContainers].flat();
  return [
    ...containers.flatMap((container) => container?.image ?? []),
    ...imagesOf(spec.template ?? spec.jobTemplate),
  ];
}

const WORKLOADS =
  /^\/registry\/(pods|deployments|replicasets|controllers|statefulsets|daemonsets|jobs|cronjobs)\//;

/** Returns a note for each unknown image that first appears after the event with the id `since`. */
export function describeNewStandIns(
  { events }: Pick<Trace, 'events'>,
  since: number,
  /**
   * Extra image repositories that this cluster can run, such as `kube-scheduler` with the `kubeSystem`
   * option.
   */
  simulated: ReadonlyMap<string, unknown> = new Map(),
): readonly string[] {
  const seen = new Set<string>();
  const notes: string[] = [];
  for (const { id, kind, data } of events) {
    if (kind !== 'etcd.put' || !WORKLOADS.test(data.key)) continue;
    for (const image of imagesOf(data.value as Workload)) {
      const name = fullImageName(image);
      const isNew = id > since && !seen.has(name) && imageReference.test(image);
      if (isNew && !simulated.has(parseReference(image).repository)) notes.push(...describeStandIn(image));
      seen.add(name);
    }
  }
  return notes;
}

function describeStandIn(image: string): string[] {
  const reference = parseReference(image);
  if (isKnownApp(reference)) return [];
  const { repository } = originalOf(reference);
  if (isInCatalog(reference) && !hasStandInProgram(reference)) {
    return repository === reference.repository
      ? []
      : [`On this page, ${repository.replace('library/', "Docker's ")} stands in for ${image}.`];
  }
  return [
    imageExists(reference)
      ? `This page can't run ${image}, so a stand-in takes its place. Everyday commands work in it. Its own program accepts any arguments, passes its probes, needs almost no memory, and runs until it's stopped.`
      : `This page can't ask a registry about ${image}. The name looks like a mistake, so pulling it will fail.`,
  ];
}
