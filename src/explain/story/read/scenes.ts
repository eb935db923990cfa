/** Divides a story into its scenes. Each one starts where the one before it ended. */

import { ownerKinds } from '../../manifest/workloads.ts';
import type { SceneKind, Story, StoryScene } from '../story.ts';
import type { StoryVerdict } from '../verdict.ts';

type Facts = Omit<Story, 'scenes'>;

export const sceneOfObstacle: Readonly<Record<StoryVerdict['obstacle'], SceneKind>> = {
  input: 'send',
  rejection: 'check',
  storage: 'store',
  'no watcher': 'watch',
  'no pod': 'owners',
  'no node': 'schedule',
  'no kubelet': 'bind',
  volume: 'sandbox',
  sandbox: 'sandbox',
  pull: 'image',
  config: 'process',
  init: 'process',
  crash: 'process',
  probe: 'report',
  service: 'request',
};

/**
 * Builds a story's scenes. With `hasService`, includes the scene `request` even if the Pod doesn't get that
 * far.
 */
export function buildScenes(story: Facts, hasService: boolean): StoryScene[] {
  const planned = planScenes(story, hasService);
  const kind = story.verdict && sceneOfObstacle[story.verdict.obstacle];
  const stuck = planned.findIndex(
    (scene) => scene.kind === kind && (kind !== 'owners' || scene.end === undefined),
  );
  let time = 0;
  return planned.map(({ end = 0, ...scene }, index): StoryScene => {
    const state = stuck < 0 || index < stuck ? 'done' : index === stuck ? 'stuck' : 'unreached';
    const from = time;
    time = state === 'done' ? Math.min(story.endsAt, Math.max(time, end)) : story.endsAt;
    return { ...scene, state, from, to: time };
  });
}

interface Planned extends Pick<StoryScene, 'id' | 'kind' | 'owner'> {
  readonly end: number | undefined;
}

function planScenes(
  { documents, followed, passage, owners, pods: [pod], watchers, request, endsAt }: Facts,
  hasService: boolean,
): Planned[] {
  const scene = (kind: SceneKind, end: number | undefined): Planned => ({ id: kind, kind, end });
  const opening = [
    scene('send', passage?.sentAt),
    scene('check', passage?.gates.at(-1)?.at),
    scene('store', passage?.storedAt),
  ];
  const document = documents[followed];
  if (!document?.makesPods) return opening;
  const controllers: Planned[] = [];
  for (let kind = document.kind; kind !== 'Pod'; kind = ownerKinds[kind]?.makes ?? 'Pod') {
    const owner = controllers.length;
    controllers.push({ id: `owners-${kind}`, kind: 'owners', owner, end: owners[owner]?.madeAt });
  }
  const main = pod?.containers.filter(({ role }) => role === 'main') ?? [];
  const [first] = pod?.containers ?? [];
  return [
    ...opening,
    scene('watch', watchers.flatMap(({ copies }) => copies).find(({ write }) => write === 0)?.at),
    ...controllers,
    scene('schedule', pod?.decidedAt),
    scene('bind', pod?.heardAt),
    scene('sandbox', pod?.sandbox.readyAt),
    scene('image', first?.pull?.to),
    scene('process', Math.max(0, ...main.map(({ runs }) => runs[0]?.startedAt ?? 0))),
    scene('report', request ? pod?.statuses.at(-1)?.at : endsAt),
    ...(hasService ? [scene('request', endsAt)] : []),
  ];
}
