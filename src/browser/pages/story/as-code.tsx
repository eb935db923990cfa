/** The "Show as code" dialog. It shows the story's run, with the reader's changes, as an editable program. */
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { useLazyModule } from '../../base/loading/use-lazy-module.ts';
import { switchNames } from './examples.ts';
import type { PageProps } from './page.ts';

export function AsCode({ page }: PageProps): ComponentChildren {
  const { storyStore } = page;
  const cards = useLazyModule('the editor', () => import('../../widgets/cell/custom-card.tsx'));
  const { programs } = storyStore.premise.peek();
  const extraFiles = switchNames.flatMap((name) =>
    programs[name] ? [[`${name}.ts`, programs[name].trimEnd()]] : [],
  );
  const text = storyStore.shown.peek().program ?? '';
  useEffect(() => {
    const program = { files: { 'story.ts': text, ...Object.fromEntries(extraFiles) }, entry: 'story.ts' };
    // Treat an edited webhook or plugin as untrusted, because it may have come from a link.
    const isFromOutside = switchNames.some(
      (name) => ![undefined, storyStore.originals[name]].includes(programs[name]),
    );
    cards?.openCard({
      program,
      isFromOutside,
      note: 'This is the run that you just saw. You can change it.',
    });
  }, [cards]);
  return (
    <>
      <h2 id="story-dialog">Your change, as code</h2>
      <div data-own-cards />
      <form method="dialog" class="actions">
        <button type="submit">Close</button>
      </form>
    </>
  );
}
