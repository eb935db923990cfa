/** The command field and the examples on the story's first screen. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { StoryInput } from '../../../explain/story/input.ts';
import { exampleOf, examples, switchNames } from './examples.ts';
import type { StoryLink } from './link.ts';
import { type PageProps, runStoryLink, type StoryPage } from './page.ts';
import { ProblemNote } from './problem-note.tsx';

/** Runs the story for `input`, and scrolls to its first scene if that succeeds. */
export async function startStory(page: StoryPage, input: StoryInput): Promise<void> {
  const { storyStore } = page;
  if (input === storyStore.premise.peek().input || (await storyStore.rerun({ input }))) {
    storyStore.problem.value = undefined;
    page.dialog.value = undefined;
    page.goTo('send', true);
  }
}

export function FirstScreen({ page }: PageProps): ComponentChildren {
  const { storyStore } = page;
  const { pendingLink } = page;
  const broken = storyStore.errors.value.find(({ program }) => program);
  const brokenProblem = broken && {
    message: `Your ${broken.program} ${broken.summary}.`,
    quote: broken.message,
  };
  return (
    <>
      {pendingLink.value ? <LinkPreview page={page} link={pendingLink.value} /> : <Command page={page} />}
      <ProblemNote problem={page.dialog.value ? undefined : (storyStore.problem.value ?? brokenProblem)} />
      <Examples page={page} />
    </>
  );
}

function Examples({ page }: PageProps): ComponentChildren {
  const { storyStore, pendingLink } = page;
  const { input } = storyStore.pending.value ?? storyStore.premise.value;
  const current = exampleOf(input);
  const isOwn = input.manifest !== undefined && !current;
  const [isOpen, setOpen] = useState(false);
  const list = useRef<HTMLFieldSetElement>(null);
  useLayoutEffect(() => {
    if (isOpen) list.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  return (
    <>
      <button type="button" class="show-examples" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        Try another command, or your YAML
      </button>
      <fieldset ref={list} class="examples" aria-label="What to run" hidden={!isOpen}>
        {examples.map((example) => (
          <button
            key={example.id}
            type="button"
            aria-pressed={example === current && !pendingLink.value}
            onClick={() => {
              pendingLink.value = undefined;
              void storyStore.rerun({ input: example.input });
            }}
          >
            {example.label}
          </button>
        ))}
        <button
          type="button"
          class="paste"
          onClick={() => openManifest(page, isOwn || !page.manifest.text.peek() ? input.manifest : undefined)}
        >
          {isOwn ? 'Edit your YAML' : 'Your own YAML'}
        </button>
      </fieldset>
    </>
  );
}

/** Opens the manifest dialog with `text`, or by default with what the reader last typed there. */
export function openManifest(page: StoryPage, text?: string): void {
  if (text !== undefined) page.manifest.text.value = text;
  page.storyStore.problem.value = undefined;
  page.dialog.value = 'manifest';
  page.warmUp();
}

function Command({ page }: PageProps): ComponentChildren {
  const { storyStore } = page;
  const premise = storyStore.premise.value;
  const command = (premise.interventions?.length && premise.input.command) || storyStore.story.value.command;
  const [typed, setTyped] = useState(command);
  const field = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => setTyped(command), [premise]);
  const run = (event: Event): void => {
    event.preventDefault();
    const line = field.current?.value.trim() || command;
    void startStory(
      page,
      line === command ? (storyStore.pending.peek() ?? premise).input : { command: line },
    );
  };
  return (
    <form class="command" onSubmit={run}>
      {/* The hidden copy of the text gives the field its height. */}
      <label data-copy={typed}>
        <textarea
          ref={field}
          aria-label="A kubectl run or create command"
          rows={1}
          spellcheck={false}
          autocapitalize="off"
          autocomplete="off"
          autoCorrect="off"
          enterkeyhint="go"
          value={typed}
          onInput={({ currentTarget }) => {
            setTyped(currentTarget.value);
            page.warmUp();
          }}
          onKeyDown={(event) => event.key === 'Enter' && !event.shiftKey && !event.isComposing && run(event)}
          onPaste={(event) => {
            const text = event.clipboardData?.getData('text') ?? '';
            if (!/^[\s"{]*(?:apiVersion|kind)"?:/m.test(text)) return;
            event.preventDefault();
            page.manifest.set(text);
            openManifest(page);
          }}
        />
      </label>
      <button type="submit" class="main-button">
        {storyStore.pending.value && !storyStore.prebuiltNameOf(storyStore.pending.value)
          ? 'Running…'
          : 'Follow it'}
      </button>
    </form>
  );
}

/** Previews the command, manifest and code from a shared link, and asks the reader before running them. */
function LinkPreview({ page, link }: PageProps & { readonly link: StoryLink }): ComponentChildren {
  const { storyStore } = page;
  const { input, programs } = link;
  const edited = switchNames.filter(
    (name) => ![undefined, storyStore.originals[name]].includes(programs[name]),
  );
  const accept = async (): Promise<void> => {
    if (await runStoryLink(page, link, true)) page.pendingLink.value = undefined;
  };
  return (
    <div class="offer" data-tone="reader">
      <p>
        This link has someone’s {input.manifest === undefined ? 'command' : 'manifest'}
        {edited.map((name) => ` and ${name}`)}. It runs in your browser, on a simulated cluster.
      </p>
      <pre tabIndex={0}>
        {[input.manifest ?? input.command, ...edited.map((name) => programs[name])].join('\n\n')}
      </pre>
      <button type="button" class="main-button" onClick={accept}>
        {storyStore.pending.value ? 'Running…' : 'Run this story'}
      </button>
    </div>
  );
}
