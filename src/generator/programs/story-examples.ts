/** Runs the title page's examples during the build, so that they play before the engine has loaded. */
import { plugin, weight } from '../../../content/story/plugin.ts';
import { webhook } from '../../../content/story/webhook.ts';
import { examples, prebuiltStoryName, type SwitchName } from '../../browser/pages/story/examples.ts';
import type { Story } from '../../explain/story/story.ts';
import { tellStory } from '../../explain/story/tell.ts';
import { readText } from '../content/read-text.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';

const switchCombinations: readonly (readonly SwitchName[])[] = [
  [],
  ['webhook'],
  ['plugin'],
  ['webhook', 'plugin'],
];

const runs = examples.flatMap((example) =>
  switchCombinations.map((on) => ({ name: prebuiltStoryName(example, on), example, on })),
);

export const exampleNames: readonly string[] = runs.map(({ name }) => name);

/** Runs an example and returns its story. The title page opens with the example `pod`. */
export const exampleStory = cacheUntilFilesChange((name: string): Promise<Story> => {
  const run = runs.find((each) => each.name === name);
  if (!run) throw new Error(`There's no example ${name}. There are: ${exampleNames.join(', ')}`);
  return tellStory(run.example.input, {
    webhook: run.on.includes('webhook') ? webhook : undefined,
    ...(run.on.includes('plugin') && { plugin, weight }),
  });
});

/** Reads the code of the webhook and the plugin that readers can switch on in the story. */
export const switchPrograms = (): Record<SwitchName, string> => ({
  webhook: readText('content/story/webhook.ts'),
  plugin: readText('content/story/plugin.ts'),
});
