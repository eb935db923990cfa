/** Says in one sentence how an edited program's Pod ends up. */
import { hasMadeUpImage, type PodLife } from '../../../../explain/questions/pod-life.ts';
import { isReady } from '../../../../explain/questions/pod-state.ts';

export const describeVerdict = (edited: PodLife, original: PodLife, failure: string | undefined): string =>
  failure ?? describeEnding(edited, original);

/** Says how a Pod ends up that didn't fail in any step. */
function describeEnding(
  { name, key, node, last, isDeleted, containers, run }: PodLife,
  original: PodLife,
): string {
  const { hasSucceeded, late, minutes } = run.outcome;
  const main =
    containers.find(({ spec }) => spec.name === original.containers[0]?.spec.name) ?? containers[0];
  if (isDeleted) return `${name} is deleted.`;
  if (hasSucceeded) return `${name} finishes on ${node}.`;
  if (!main || !isReady(last)) return `${name} isn’t ready after ${minutes} minutes.`;
  if (containers.some(({ starts }) => starts.length > 1)) return `${name} is restarted on ${node}.`;
  // The Pod is still waiting for something, such as a probe with a long delay.
  if (late.length > 0) return `${name} runs for the ${minutes} minutes that we watched.`;
  if (hasMadeUpImage(main)) return `Your Pod runs a made-up image on ${node}.`;
  if (!original.containers.some(({ spec }) => containers.some((each) => each.spec.image === spec.image)))
    return `Your Pod runs ${main.spec.image} on ${node}.`;
  if (key !== original.key) return `${name} runs on ${node}.`;
  return `${name} ${node === original.node ? 'still' : 'now'} runs on ${node}.`;
}
