/**
 * A switch that adds the webhook or the scoring plugin to the story's cluster. Its editor card loads on
 * demand.
 */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useLazyModule } from '../../base/loading/use-lazy-module.ts';
import { storyFileOf } from '../../state/saved-work/text-keys.ts';
import type { SwitchName } from './examples.ts';
import { openDrafts, type PageProps, showLinkedProgram } from './page.ts';
import { ProblemNote } from './problem-note.tsx';

const labels: Readonly<Record<SwitchName, string>> = {
  webhook: 'Add a webhook: your code, which adds a container',
  plugin: 'Add a scoring plugin that prefers node-3',
};

export function ProgramSwitch({ page, name }: PageProps & { readonly name: SwitchName }): ComponentChildren {
  const { storyStore } = page;
  const [isOpen, setOpen] = useState(false);
  const cards = useLazyModule('the editor', () => import('./program-card.tsx'), isOpen);
  const running = (storyStore.pending.value ?? storyStore.premise.value).programs[name];
  const draft = page.drafts[name];
  const source = running ?? storyFileOf(draft.text.value);
  const error = !isOpen && storyStore.errors.value.find(({ program }) => program === name);
  const open = (): void => {
    page.warmUp();
    setOpen(true);
  };
  const toggle = async (input: HTMLInputElement): Promise<void> => {
    const isOn = input.checked;
    await openDrafts(page).catch(console.warn);
    // Don't run someone else's code unseen. Open its card instead, where the reader can press Run.
    if (isOn && draft.origin.peek().waitsForRun) {
      input.checked = false;
      return open();
    }
    if (!isOn) showLinkedProgram(draft, undefined);
    void storyStore.setProgram(name, isOn ? storyFileOf(draft.text.peek()) : undefined);
  };
  return (
    <div class="switch" data-tone="reader">
      <label>
        <input
          type="checkbox"
          role="switch"
          aria-checked={running !== undefined}
          checked={running !== undefined}
          onChange={({ currentTarget }) => toggle(currentTarget)}
        />
        {source === storyStore.originals[name] ? labels[name] : `Add the edited ${name}`}
      </label>
      <button
        type="button"
        class="link"
        aria-expanded={isOpen}
        onClick={() => (isOpen ? setOpen(false) : open())}
      >
        {isOpen ? 'Hide code' : 'Edit code'}
      </button>
      {isOpen && cards && <cards.ProgramCard page={page} name={name} />}
      <ProblemNote
        problem={
          error
            ? {
                message: `Your ${name} ${error.summary}${error.line ? ` in line ${error.line}` : ''}.`,
                quote: error.message,
              }
            : undefined
        }
      />
    </div>
  );
}
