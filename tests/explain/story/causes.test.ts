/** Checks that the story's verdict on a failed Pod depends on facts from the run, and not on wording. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { StoryInput } from '../../../src/explain/story/input.ts';
import { tellStory } from '../../../src/explain/story/tell.ts';
import * as words from '../../../src/explain/why/causes/clue-text.ts';
import { NGINX, pastedInput, pod } from './manifests.ts';

const box = (script: string): string => `{name: box, image: busybox, command: [sh, -c, "${script}"]}`;
const printing = (text: string): StoryInput =>
  pastedInput(pod(`restartPolicy: Never, containers: [${box(`echo ${text}; exit 1`)}]`));

const verdictOf = async (input: StoryInput) => (await tellStory(input)).verdict;

test.for([
  printing('oops'),
  pastedInput(pod(`initContainers: [${box('sleep 1d')}], containers: [${NGINX}]`)),
  {
    ...pastedInput(pod('containers: [{name: web, image: nginx, envFrom: [{secretRef: {name: tls}}]}]')),
    without: ['Secret'],
  },
])('rewording the descriptions changes only the verdict’s text (%#)', async (input) => {
  const sentence = 'It is still running, exited with code 1, and secret "tls" not found.';
  const verdict = await verdictOf(input);
  vi.spyOn(words, 'describeStage').mockReturnValue([sentence, sentence, sentence]);
  vi.spyOn(words, 'describeClue').mockReturnValue([sentence, sentence]);
  onTestFinished(() => void vi.restoreAllMocks());
  const reworded = await verdictOf(input);
  expect(reworded?.text).toContain(sentence);
  expect({ ...reworded, title: verdict?.title, text: verdict?.text, fixes: verdict?.fixes }).toEqual(verdict);
});

test("a word in a container's log doesn't change the verdict", async () => {
  const plain = await verdictOf(printing('oops'));
  expect(plain).toMatchObject({ obstacle: 'crash', blame: 'mistake', quote: 'oops' });
  for (const message of ['simulate a crash', 'refused'])
    expect({ ...(await verdictOf(printing(message))), at: plain?.at }).toEqual({ ...plain, quote: message });
});

test('wget’s error in the log leads to the guess that the container needs a server', async () => {
  const verdict = await verdictOf(pastedInput(pod(`restartPolicy: Never, containers: [${box('wget db')}]`)));
  expect(verdict?.clues).toMatchObject([{ kind: 'needs a server', isGuess: true }]);
  expect(verdict?.text).toContain('It may need');
});
