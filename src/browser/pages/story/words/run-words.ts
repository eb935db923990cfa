/** The sentences about this run, for each scene. The general text is in content/story/story.mdx. */
import type { SceneKind, Story, StoryScene } from '../../../../explain/story/story.ts';
import type { StoryVerdict } from '../../../../explain/story/verdict.ts';
import { bind, check, owners, schedule, send, store, watch } from './control-plane.ts';
import { image, process, report, request, sandbox } from './node.ts';

const tellers: Readonly<Record<SceneKind, (story: Story, scene: StoryScene) => string>> = {
  send,
  check,
  store,
  watch,
  owners,
  schedule,
  bind,
  sandbox,
  image,
  process,
  report,
  request,
};

/** For a scene that the run got through. */
export const runWords = (story: Story, scene: StoryScene): string => tellers[scene.kind](story, scene);

/** Whose problem it is. */
export const blameWords = ({ blame, clues }: StoryVerdict): string =>
  clues.at(-1)?.isGuess ? 'Your run stops here, and we can only guess why.' : byBlame[blame];

const byBlame: Readonly<Record<StoryVerdict['blame'], string>> = {
  mistake: 'Your run stops here. The cause is in what you wrote.',
  missing: 'Your run stops here. This cluster lacks something.',
  'not simulated': "Your run stops here, at something that we don't simulate.",
};

/** The poster's last words. */
export function moral({ verdict, pods, table, owners: [owner] }: Story): string {
  if (verdict && verdict.obstacle !== 'service') {
    if (pods.length === 0)
      return "No Pod came of this document, so `kubectl get pods` won't show one for it.";
    return table
      ? 'The Pod is stored, and stuck. `kubectl describe pod` shows how far it got.'
      : 'The Pod has been deleted. `kubectl get events` shows how far it got.';
  }
  if (pods.length === 0)
    return 'An object is only a record. Nothing happens unless a program watches for it.';
  const idea =
    'No component is in charge. The scheduler, the controllers and the kubelets each watch, do one job, and write back.';
  return owner || pods[0]?.owner
    ? idea
    : `${idea} This Pod has no owner, though. If you delete it or its node dies, nothing replaces it.`;
}
