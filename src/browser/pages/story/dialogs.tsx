/**
 * The story's modal dialog. It asks for a manifest, shows the YAML of the object that the story follows, or
 * shows the run as code.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { BadInput, checkSize, MANIFEST_CHARS_MAX } from '../../../explain/manifest/bad-input.ts';
import { readManifestFiles } from '../../../explain/manifest/file-text.ts';
import { documentAt, type StoryAuthor } from '../../../explain/story/story.ts';
import { AuthoredLines } from '../../pictures/output/authored-lines.tsx';
import type { Tone } from '../../pictures/shapes/tone.ts';
import { AsCode } from './as-code.tsx';
import { openManifest, startStory } from './first-screen.tsx';
import type { PageProps, StoryPage } from './page.ts';
import { ProblemNote } from './problem-note.tsx';

/** The longest manifest that the text field shows. A longer one would make the field slow. */
const EDITABLE_CHARS_MAX = 500_000;

export function Dialogs({ page }: PageProps): ComponentChildren {
  const dialog = useRef<HTMLDialogElement>(null);
  const open = page.dialog.value;
  useLayoutEffect(() => {
    if (!open) dialog.current?.close();
    else if (!dialog.current?.open) dialog.current?.showModal();
  }, [open]);
  return (
    <dialog ref={dialog} aria-labelledby="story-dialog" onClose={() => (page.dialog.value = undefined)}>
      {open === 'manifest' && <Manifest page={page} />}
      {open === 'code' && <AsCode page={page} />}
      {open === 'document' && <Document page={page} />}
    </dialog>
  );
}

/** Runs `work`, and shows any error from it in the manifest dialog. */
async function catchInputError(page: StoryPage, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    page.storyStore.problem.value =
      error instanceof BadInput ? error : { message: "Couldn't read that file." };
  }
}

export function runFiles(page: StoryPage, files: readonly File[]): Promise<void> {
  openManifest(page);
  return catchInputError(page, async () => {
    const manifest = await readManifestFiles(files);
    page.manifest.set(manifest);
    await startStory(page, { command: '', manifest });
  });
}

function Manifest({ page }: PageProps): ComponentChildren {
  const { storyStore, manifest } = page;
  const text = manifest.text.value;
  const isLarge = text.length > EDITABLE_CHARS_MAX;
  const field = useRef<HTMLTextAreaElement>(null);
  const line = page.line.value;
  useEffect(() => {
    if (line && field.current && !isLarge) selectLine(field.current, line);
    return () => (page.line.value = undefined);
  }, []);
  const run = (event: Event): void => {
    event.preventDefault();
    void catchInputError(page, async () => {
      checkSize(text.length);
      await startStory(page, { command: '', manifest: text });
    });
  };
  return (
    <form onSubmit={run}>
      <h2 id="story-dialog">Your own YAML</h2>
      {isLarge && line && <pre>{formatExcerpt(text, line)}</pre>}
      <textarea
        ref={field}
        aria-labelledby="story-dialog"
        placeholder={
          isLarge
            ? `${(text.length / 1e6).toFixed(1)} MB of YAML is ready to run. Paste again to replace it.`
            : 'Paste a manifest or the output of helm template, or drop files here.'
        }
        spellcheck={false}
        autoCorrect="off"
        autocapitalize="off"
        wrap="off"
        value={isLarge ? '' : text}
        onInput={({ currentTarget }) => manifest.set(currentTarget.value)}
        onPaste={(event) => {
          const pasted = event.clipboardData?.getData('text') ?? '';
          if (pasted.length <= EDITABLE_CHARS_MAX) return;
          event.preventDefault();
          manifest.set(pasted);
        }}
        onKeyDown={(event) => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && run(event)}
      />
      <ProblemNote problem={storyStore.problem.value} />
      <p class="note">
        It runs on a simulated cluster, and nothing leaves your browser. The limit is{' '}
        {MANIFEST_CHARS_MAX / 1e6} MB.
        {!manifest.isSaved.value && ' This text won’t survive a reload.'}
      </p>
      <p class="actions">
        <button type="submit" class="main-button">
          {storyStore.pending.value ? 'Running…' : 'Run it'}
        </button>
        <label class="open-file">
          Choose files
          <input
            type="file"
            multiple
            onChange={({ currentTarget }) => runFiles(page, [...(currentTarget.files ?? [])])}
          />
        </label>
        <button type="button" onClick={() => (page.dialog.value = undefined)}>
          Close
        </button>
      </p>
    </form>
  );
}

function selectLine(field: HTMLTextAreaElement, line: number): void {
  const lines = field.value.split('\n');
  const end = lines.slice(0, line).join('\n').length;
  field.focus();
  field.setSelectionRange(end - (lines[line - 1]?.trimStart().length ?? 0), end);
  field.scrollTo(
    0,
    (line - 0.5) * Number.parseFloat(getComputedStyle(field).lineHeight) - field.clientHeight / 2,
  );
}

/** Formats a line and the three lines on either side of it, with line numbers. */
function formatExcerpt(text: string, line: number): string {
  const first = Math.max(1, line - 3);
  const lines = text.split(/\r\n?|\n/).slice(first - 1, line + 3);
  return lines
    .map((each, index) => `${first + index === line ? '→' : ' '} ${first + index} ${each.slice(0, 200)}`)
    .join('\n');
}

const authors: Readonly<Record<StoryAuthor, readonly [tone: Tone, name: string]>> = {
  kubectl: ['kubectl', 'kubectl'],
  server: ['server', 'API server'],
  reader: ['reader', 'your webhook'],
  controller: ['scheduler', 'controller'],
  scheduler: ['scheduler', 'scheduler'],
  kubelet: ['kubelet', 'kubelet'],
};

function Document({ page }: PageProps): ComponentChildren {
  const story = page.storyStore.shown.value;
  const scene = story.scenes.find(({ id }) => id === page.storyStore.scene.value);
  const { kind, name, lines } = documentAt(story, scene?.to ?? story.endsAt);
  return (
    <form method="dialog">
      <h2 id="story-dialog">
        {kind} <code>{name}</code>
      </h2>
      <p class="note">The document at the end of this scene, and who wrote each line.</p>
      <AuthoredLines
        labelId="story-dialog"
        lines={lines.map(({ text, author, at }) => ({
          text,
          tone: authors[author][0],
          author: authors[author][1],
          isNew: scene !== undefined && scene.from > 0 && at > scene.from,
        }))}
      />
      <p class="actions">
        <button type="submit">Close</button>
      </p>
    </form>
  );
}
