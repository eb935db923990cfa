/** What a reader can change: the manifest, and the assumptions. */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { textOfFiles } from '../../../explain/manifest/file-text.ts';
import { NODES_MAX, type Setup, sigterms } from '../../../explain/rehearsal/report.ts';
import { keepForRehearsal } from '../../state/saved-work/rehearsed-manifest.ts';
import { Sentence } from '../why/sentence.tsx';
import { rehearsalExamples } from './examples.ts';
import type { StoreProps } from './rehearsal-store.ts';

const START_CHOICES = [0, 5, 15, 60];

/** The address no longer says what's on the page. */
const leaveLink = (): void => history.replaceState(history.state, '', location.href.replace(/#.*/, ''));

export function ManifestChoice({ store }: StoreProps): ComponentChildren {
  const dialog = useRef<HTMLDialogElement>(null);
  const area = useRef<HTMLTextAreaElement>(null);
  const [problem, setProblem] = useState('');
  const write = (text: string): void => {
    if (area.current) area.current.value = text;
    setProblem('');
  };
  const read = (files: FileList | null | undefined): void =>
    void textOfFiles([...(files ?? [])]).then(write, ({ message }: Error) => setProblem(message));
  const open = (manifest: string): void => {
    leaveLink();
    store.open(manifest);
  };
  const edit = (): void => {
    const isExample = rehearsalExamples.some(({ manifest }) => manifest === store.manifest.value);
    // A draft outlasts a look at the examples.
    if (!isExample || !area.current?.value) write(store.manifest.value);
    dialog.current?.showModal();
    if (isExample) area.current?.select();
  };
  const submit = (): void => {
    keepForRehearsal(area.current?.value);
    open(area.current?.value ?? '');
  };
  return (
    <div class="choice">
      <button type="button" class="own" onClick={edit}>
        Your own YAML
      </button>
      {rehearsalExamples.map(({ title, manifest }) => (
        <button
          key={title}
          type="button"
          aria-pressed={manifest === store.manifest.value}
          onClick={() => open(manifest)}
        >
          {title}
        </button>
      ))}
      <dialog
        ref={dialog}
        aria-label="Your own YAML"
        onDragOver={(event) => event.preventDefault()}
        onDrop={(event) => {
          if (!event.dataTransfer?.files.length) return;
          event.preventDefault();
          read(event.dataTransfer.files);
        }}
      >
        <form method="dialog" onSubmit={submit}>
          <label for="rehearsed-yaml">Paste a manifest, or drop files here. Nothing leaves this tab.</label>
          <textarea
            id="rehearsed-yaml"
            ref={area}
            spellcheck={false}
            autoCorrect="off"
            autocapitalize="off"
            wrap="off"
            onInput={({ currentTarget }) => keepForRehearsal(currentTarget.value)}
          />
          <p role="alert">{problem}</p>
          <p class="act">
            <button type="submit" class="main-button">
              Rehearse it
            </button>
            <button type="button" onClick={() => dialog.current?.close()}>
              Close
            </button>
            <input
              type="file"
              multiple
              aria-label="Choose files"
              onChange={({ currentTarget }) => read(currentTarget.files)}
            />
          </p>
        </form>
      </dialog>
    </div>
  );
}

export function Assumptions({ store }: StoreProps): ComponentChildren {
  const setup = store.setup.value;
  const choice = <Key extends keyof Setup>(
    key: Key,
    label: string,
    options: readonly (readonly [Setup[Key], string])[],
  ) => (
    <select
      data-tone="reader"
      aria-label={label}
      value={String(setup[key])}
      onChange={({ currentTarget: { selectedIndex } }) => {
        leaveLink();
        store.assume({ ...setup, [key]: options[selectedIndex]?.[0] });
      }}
    >
      {options.map(([value, words]) => (
        <option key={value} value={String(value)}>
          {words}
        </option>
      ))}
    </select>
  );
  const starts = [...new Set([...START_CHOICES, setup.startSeconds])].map(
    (seconds) => [seconds, seconds ? `in ${seconds} s` : 'at once'] as const,
  );
  const stops = Object.entries(sigterms).map(([key, { words }]) => [key as Setup['sigterm'], words] as const);
  const nodes = Array.from(
    { length: NODES_MAX },
    (_, index) => [index + 1, index ? `${index + 1} nodes` : '1 node'] as const,
  );
  return (
    <section class="assumed" aria-label="Assumptions">
      <p>
        <b>We don’t run your image.</b> We assume that your app starts{' '}
        {choice('startSeconds', 'Time to start', starts)} and {choice('sigterm', 'On SIGTERM', stops)} on
        SIGTERM, in a cluster of {choice('nodes', 'Number of nodes', nodes)}
      </p>
      <details>
        <summary>What else we assumed</summary>
        <ul>
          {store.report.value?.assumptions.map((text) => (
            <li key={text}>
              <Sentence text={text} />
            </li>
          ))}
        </ul>
      </details>
    </section>
  );
}
