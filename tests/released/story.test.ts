/** Checks that the title page's links, saved webhook and saved plugin from release 990543a0 still work. */
import { expect, test } from 'vitest';
import { decodeStoryLink } from '../../src/browser/pages/story/link.ts';
import { joinFiles } from '../../src/runtime/card-text.ts';
import { runText } from '../content/run-cell.ts';
import { recordedStory } from './recordings.ts';

const { originals, localStorage, links, pod } = recordedStory;

test.each(links)(
  'a story link from release 990543a0 decodes to the same contents (%#)',
  async ({ fragment, link }) => {
    expect(await decodeStoryLink(fragment, originals)).toEqual(link);
  },
);

test('the saved webhook adds its container, and the saved plugin picks its node', async () => {
  const first = `import { tellStory } from '../../src/explain/story/tell.ts';
import { plugin, weight } from './plugin.ts';
import { webhook } from './webhook.ts';
const { pods } = await tellStory({ command: 'kubectl run nginx --image nginx' }, { webhook, plugin, weight });
console.log(pods[0].node);
for (const { name } of pods[0].containers) console.log(name);`;
  const others = {
    'webhook.ts': localStorage['one-pod.story.webhook'],
    'plugin.ts': localStorage['one-pod.story.plugin'],
  };
  const { error, shown } = await runText(joinFiles({ first, others }));
  expect(error).toBeUndefined();
  expect(shown).toEqual([pod.node, ...pod.containers]);
});
