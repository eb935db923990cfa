/** The parts of the running Lab: a card with its programs and their output, and a shell. */
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { load } from '../../base/loading/load.ts';
import type { Editor } from '../../widgets/editor/editor.ts';
import { loadEditor } from '../../widgets/editor/load-editor.ts';
import { UndoButton } from '../../widgets/editor/undo-button.tsx';
import type { Lab } from './container.ts';
import type { LabSession } from './lab-session.ts';
import { programs } from './programs.ts';

export function Shell({ session, lab }: { readonly session: LabSession; readonly lab: Lab }): VNode {
  const terminal = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const { containerSignal } = session;
    const focused = document.activeElement;
    void load('the terminal', () => import('../../widgets/shell/shell.ts')).then(async ({ openShell }) => {
      const shell = terminal.current && (await openShell(terminal.current, lab.container, containerSignal));
      // Don't take the focus if the reader has moved it in the meantime.
      if (document.activeElement === focused) shell?.focus();
    });
  }, [session, lab]);
  return <div ref={terminal} data-part="terminal" class="terminal" />;
}

export function Programs({ session }: { readonly session: LabSession }): VNode {
  const file = session.file.value;
  const needsConsent = session.needsConsent(file);
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor | undefined>(undefined);

  useEffect(() => {
    let isCurrent = true;
    let unsubscribe: (() => void) | undefined;
    void load('the editor', loadEditor).then(({ createEditor }) => {
      if (!isCurrent || !parent.current) return;
      editor.current?.dispose();
      editor.current = createEditor({
        parent: parent.current,
        file: `lab/${file}`,
        value: session.textOf(file),
        label: `Editor for ${file}`,
        onChange: (text) => session.save(file, text),
        onRun: () => void session.run(),
      });
      // Keep the editor in sync with the draft, which another browser tab can change.
      unsubscribe = session.drafts
        .get(file)
        ?.text.subscribe((text) => editor.current?.value === text || editor.current?.show({ text }));
    });
    return () => {
      isCurrent = false;
      unsubscribe?.();
    };
  }, [session, file]);

  const open = (name: string): void => {
    if (name === file) editor.current?.focus();
    session.file.value = name;
  };
  const draft = session.drafts.get(file);
  const reset = (): void => {
    draft?.replace('reset', programs[file] ?? '');
    editor.current?.focus();
  };

  return (
    <section class="lab-card" aria-label="Programs">
      <ul role="list">
        {Object.keys(programs).map((name) => (
          <li key={name}>
            <button type="button" aria-current={name === file} onClick={() => open(name)}>
              {name}
            </button>
          </li>
        ))}
      </ul>
      <div ref={parent} data-part="editor" class="editor" />
      {needsConsent && (
        <p data-part="consent">
          This program came from a file. If you run it, it can use the internet. Until you allow that, the
          terminal has the book’s {file}.
        </p>
      )}
      <div class="actions">
        <button
          type="button"
          class="main-button"
          onClick={() => (needsConsent ? session.allowAndRun() : session.run())}
        >
          {needsConsent ? 'Allow and run' : `Run ${file}`}
        </button>
        {session.textOf(file) !== programs[file] && (
          <button type="button" class="plain-button" onClick={reset}>
            Reset
          </button>
        )}
        {draft && <UndoButton draft={draft} class="plain-button" />}
      </div>
      <Log session={session} />
    </section>
  );
}

function Log({ session }: { readonly session: LabSession }): VNode {
  const log = useRef<HTMLPreElement>(null);
  useLayoutEffect(() => log.current?.scrollTo({ top: log.current.scrollHeight }));
  return (
    <pre ref={log} data-part="log" role="log" aria-label="Output" tabIndex={0}>
      {session.log.value}
    </pre>
  );
}
