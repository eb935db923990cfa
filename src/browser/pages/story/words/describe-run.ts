/**
 * Generates the story's sentences that depend on the reader's run. The text that is the same for every run is
 * in content/story/story.mdx.
 */
import type { SceneKind, Story, StoryScene } from '../../../../explain/story/story.ts';
import type { StoryVerdict } from '../../../../explain/story/verdict.ts';
import {
  describeBind,
  describeCheck,
  describeOwners,
  describeSchedule,
  describeSend,
  describeStore,
  describeWatch,
} from './control-plane.ts';
import { describeImage, describeProcess, describeReport, describeRequest, describeSandbox } from './node.ts';

const sceneDescribers: Readonly<Record<SceneKind, (story: Story, scene: StoryScene) => string>> = {
  send: describeSend,
  check: describeCheck,
  store: describeStore,
  watch: describeWatch,
  owners: describeOwners,
  schedule: describeSchedule,
  bind: describeBind,
  sandbox: describeSandbox,
  image: describeImage,
  process: describeProcess,
  report: describeReport,
  request: describeRequest,
};

/** Describes what happened in a scene. Only call this for a scene that the run completed. */
export const describeScene = (story: Story, scene: StoryScene): string =>
  sceneDescribers[scene.kind](story, scene);

/**
 * Says why the run stopped: a mistake by the reader, something missing from the cluster, or a feature that
 * isn't simulated. If the cause is only a guess, says that instead.
 */
export const describeFailure = ({ blame, clues }: StoryVerdict): string =>
  clues.at(-1)?.isGuess ? 'Your run stops here, and we can only guess why.' : failureMessages[blame];

const failureMessages: Readonly<Record<StoryVerdict['blame'], string>> = {
  mistake: 'Your run stops here. The cause is in what you wrote.',
  missing: 'Your run stops here. This cluster lacks something.',
  'not simulated': "Your run stops here, at something that we don't simulate.",
};

/**
 * Returns the closing sentences of the story's summary: what became of the Pod if the run failed, or the main
 * lesson about Kubernetes otherwise.
 */
export function takeaway({ verdict, pods, table, owners: [owner] }: Story): string {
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
