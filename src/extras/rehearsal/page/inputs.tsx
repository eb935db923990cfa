/** The rehearsal page's controls: the manifest, the app's assumed behavior, and the number of nodes. */
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import { saveRehearsalManifest } from '../../../browser/state/saved-work/rehearsed-manifest.ts';
import { readManifestFiles } from '../../../explain/manifest/file-text.ts';
import { NODES_MAX, type RehearsalSetup, sigterms } from '../core/report.ts';
import type { BuiltManifest } from '../core/show.ts';
import { type ChosenFile, droppedFiles, isProject, pickedFiles, readFileTexts } from './chosen-files.ts';
import { rehearsalExamples } from './examples.ts';
import type { StoreProps } from './rehearsal-store.ts';

const START_CHOICES = [0, 5, 15, 60];

/** Removes a shared link's hash from the URL, once the page no longer shows what the link holds. */
const clearLinkHash = (): void => history.replaceState(history.state, '', location.href.replace(/#.*/, ''));

export function ManifestChoice({ store }: StoreProps): ComponentChildren {
  const dialog = useRef<HTMLDialogElement>(null);
  const area = useRef<HTMLTextAreaElement>(null);
  const chosen = useRef<readonly ChosenFile[]>([]);
  const [{ problem, overlays = [] }, setBuilt] = useState<BuiltManifest>({});
  const [isReading, setIsReading] = useState(false);
  const write = (text: string): void => {
    if (area.current) area.current.value = text;
    setBuilt({});
  };
  const read = async (
    selection: readonly ChosenFile[] | Promise<ChosenFile[]>,
    overlay = '',
  ): Promise<void> => {
    setIsReading(true);
    try {
      const files = (chosen.current = await selection);
      if (files.length === 0) return;
      const built: BuiltManifest = isProject(files)
        ? await store.build(await readFileTexts(files), overlay)
        : { manifest: await readManifestFiles(files.map(([, file]) => file)) };
      if (built.manifest === undefined) setBuilt(built);
      else write(built.manifest);
    } catch (error) {
      setBuilt({ problem: { message: (error as Error).message } });
    } finally {
      setIsReading(false);
    }
  };
  const pick = ({ currentTarget }: { currentTarget: HTMLInputElement }): void => {
    void read(pickedFiles(currentTarget.files));
    // Reset the input, so that choosing the same folder again fires another change event.
    currentTarget.value = '';
  };
  const open = (manifest: string): void => {
    clearLinkHash();
    void store.open(manifest);
  };
  const isExample = rehearsalExamples.some(({ manifest }) => manifest === store.manifest.value);
  const edit = (): void => {
    // Don't overwrite the reader's draft with an example that they only looked at.
    if (!isExample || !area.current?.value) write(store.manifest.value);
    dialog.current?.showModal();
    if (isExample) area.current?.select();
  };
  const submit = (): void => {
    saveRehearsalManifest(area.current?.value);
    open(area.current?.value ?? '');
  };
  return (
    <div class="choice">
      <button type="button" aria-pressed={!isExample} onClick={edit}>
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
          void read(droppedFiles(event.dataTransfer));
        }}
      >
        <form method="dialog" onSubmit={submit}>
          <label for="rehearsed-yaml">
            Paste a manifest, or drop files or a folder here. Nothing leaves this tab.
          </label>
          <textarea
            id="rehearsed-yaml"
            ref={area}
            spellcheck={false}
            autoCorrect="off"
            autocapitalize="off"
            wrap="off"
            onInput={({ currentTarget }) => saveRehearsalManifest(currentTarget.value)}
          />
          <div class="problem" role="alert">
            {problem && <TextWithCode of={problem.message} />}
            {problem?.quote && <pre>{problem.quote}</pre>}
          </div>
          <p class="act">
            {overlays.map((overlay) => (
              <button key={overlay} type="button" onClick={() => read(chosen.current, overlay)}>
                {overlay}
              </button>
            ))}
          </p>
          <p class="act">
            <button type="submit" class="main-button" disabled={isReading}>
              {isReading ? 'Reading…' : 'Rehearse it'}
            </button>
            <button type="button" onClick={() => dialog.current?.close()}>
              Close
            </button>
            <label class="picker">
              Choose files
              <input type="file" multiple onChange={pick} />
            </label>
            <label class="picker">
              Choose a folder
              <input
                type="file"
                ref={(input) => input?.setAttribute('webkitdirectory', '')}
                onChange={pick}
              />
            </label>
          </p>
        </form>
      </dialog>
    </div>
  );
}

export function Assumptions({ store }: StoreProps): ComponentChildren {
  const setup = store.setup.value;
  const choice = <Key extends keyof RehearsalSetup>(
    key: Key,
    label: string,
    options: readonly (readonly [RehearsalSetup[Key], string])[],
  ) => (
    <select
      data-tone="reader"
      aria-label={label}
      value={String(setup[key])}
      onChange={({ currentTarget: { selectedIndex } }) => {
        clearLinkHash();
        store.changeSetup({ ...setup, [key]: options[selectedIndex]?.[0] });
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
  const stops = Object.entries(sigterms).map(
    ([key, { words }]) => [key as RehearsalSetup['sigterm'], words] as const,
  );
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
              <TextWithCode of={text} />
            </li>
          ))}
        </ul>
      </details>
    </section>
  );
}
