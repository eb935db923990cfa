/**
 * Reads and removes the mirrors: four localStorage items that go with a database below version 5. They hold
 * the title page's programs, the Lab's programs and the reader's own mystery, and may be the only copy.
 */
import { readJson, storedItem } from '../../../base/dom/browser-storage.ts';
import { labKey, MYSTERY_KEY, storyKey, textOfStoryFile } from '../text-keys.ts';

const item = (name: string) => storedItem('localStorage', `one-pod.${name}`);

/** Returns each mirrored text, with the key of its draft. */
export function readMirrors(): [key: string, text: string][] {
  const story = ['webhook', 'plugin'].map((name) => {
    const file = item(`story.${name}`).read();
    return [storyKey(name), file ? textOfStoryFile(file) : undefined];
  });
  const lab = Object.entries(readJson<object>(item('lab.programs')) ?? {});
  return [
    ...story,
    ...lab.map(([file, text]) => [labKey(file), text]),
    [MYSTERY_KEY, item('own-mystery').read()],
  ].filter((entry): entry is [string, string] => typeof entry[1] === 'string');
}

export function removeMirrors(): void {
  for (const name of ['story.webhook', 'story.plugin', 'lab.programs', 'own-mystery'])
    item(name).write(undefined);
}
