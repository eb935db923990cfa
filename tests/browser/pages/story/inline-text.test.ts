/** Tests that the story's notes, closing summary and picture descriptions match what happened in the run. */
// @module-tag slow
import { expect, test } from 'vitest';
import { takeaway } from '../../../../src/browser/pages/story/words/describe-run.ts';
import { describePicture } from '../../../../src/browser/pages/story/words/descriptions.ts';
import { posterLinesOf } from '../../../../src/browser/pictures/world/story/poster-lines.ts';
import type { StoryInput } from '../../../../src/explain/story/input.ts';
import { tellStory } from '../../../../src/explain/story/tell.ts';
import { NGINX, pastedInput, pod, service, workload } from '../../../explain/story/manifests.ts';

const plain = pod(`containers: [${NGINX}]`);
const outdated = workload('Deployment', '').replace('apps/v1', 'apps/v1beta1');

test.for<[string, StoryInput, string]>([
  [
    'another workload is stuck',
    pastedInput(plain, workload('StatefulSet', '', 'containers: [{name: a, image: ngnix}]')),
    'StatefulSet `web`: Stuck at',
  ],
  ['another document uses a removed API', pastedInput(plain, outdated), 'Write `apiVersion: apps/v1`'],
  [
    'only the Service is sent',
    pastedInput(outdated, service('app: web', 'port: 80')),
    'can’t send the Deployment.',
  ],
  ['no node is scored', pastedInput(workload('DaemonSet', '')), 'with no points'],
  [
    'the Pod uses its node’s network',
    pastedInput(pod(`hostNetwork: true, containers: [${NGINX}]`)),
    'makes a sandbox.',
  ],
  [
    'a CronJob is started early',
    { command: "create cronjob hi --image busybox --schedule '0 0 1 1 *'" },
    'kubectl writes a Job',
  ],
  [
    'a Job deletes its Pod',
    pastedInput(
      '{apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {backoffLimit: 1, template: {spec: {restartPolicy: OnFailure, containers: [{name: a, image: busybox, command: ["false"]}]}}}}',
    ),
    'The Pod has been deleted.',
  ],
])('the story’s text matches a run in which %s', async ([, input, expected]) => {
  const story = await tellStory(input);
  const poster = posterLinesOf(story).map(({ who, does }) => `${who} ${does}.`);
  const descriptions = story.scenes.map((scene) => describePicture(story, scene));
  const results = story.summary?.results.map(({ subject, text }) => `${subject}: ${text}`) ?? [];
  expect([...story.notes, ...results, ...poster, ...descriptions, takeaway(story)].join(' ')).toContain(
    expected,
  );
});
