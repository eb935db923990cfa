/** The terminal's contents: the log and the input line, or the file editor in their place. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { focusPrompt } from '../../base/dom/focus-prompt.ts';
import { followKeyboard } from '../../base/dom/keyboard.ts';
import { loadForAction } from '../../base/loading/load.ts';
import type { Terminal } from '../../state/terminal/terminal.ts';
import { FileView } from './file-view.tsx';
import { Icon } from './icon.tsx';
import { LineView } from './line-view.tsx';
import { LogView } from './log-view.tsx';
import { MomentNote } from './moment-note.tsx';

interface Props {
  readonly terminal: Terminal;
  /** Says which cluster this is, if it isn't the one in the picture. */
  readonly note?: string | undefined;
  /** Commands to try, without the word `kubectl`. */
  readonly suggestions?: readonly string[];
  /**
   * Whether to offer to turn the commands into a program. It's off in a mystery (a debugging puzzle), where
   * that would reveal the setup.
   */
  readonly makesPrograms?: boolean;
  /** Whether to focus the input on mount. */
  readonly takesFocus?: boolean;
}

export function TerminalView({
  terminal,
  note,
  suggestions = [],
  makesPrograms = false,
  takesFocus = false,
}: Props): ComponentChildren {
  const field = useRef<HTMLTextAreaElement>(null);
  const file = terminal.file.value;
  const hadFile = useRef(false);
  useLayoutEffect(followKeyboard, []);
  // Focus the input if the drawer held the focus while this view loaded, or if the file editor has just
  // closed.
  useLayoutEffect(() => {
    const { activeElement, body } = document;
    const isWanted =
      activeElement?.matches('#terminal > .body') || (hadFile.current ? activeElement === body : takesFocus);
    if (!file && isWanted) field.current?.focus({ preventScroll: true });
    hadFile.current = file !== undefined;
  }, [file]);
  const suggest = (line: string): void => {
    // Don't focus the input on a touch screen, where the keyboard would cover the output.
    if (!matchMedia('(pointer: coarse)').matches) field.current?.focus({ preventScroll: true });
    void terminal.submit(line);
  };
  return (
    <>
      {file && <FileView key={file} file={file} terminal={terminal} />}
      {/* biome-ignore lint/a11y: The keyboard reaches the prompt with Tab. */}
      <div class="shell" hidden={file !== undefined} onClick={(event) => focusPrompt(event, field.current)}>
        {!terminal.followsCard && <Tools terminal={terminal} makesPrograms={makesPrograms} />}
        <LogView log={terminal.log}>
          {note && <p class="note">{note}</p>}
          {suggestions.length > 0 && (
            <p class="suggestions" aria-live="off">
              Try
              {suggestions.map((line) => (
                <button key={line} type="button" onClick={() => suggest(line)}>
                  {line}
                </button>
              ))}
            </p>
          )}
        </LogView>
        <MomentNote store={terminal.store} isBusy={terminal.running.value !== undefined} />
        <Status terminal={terminal} />
        <LineView terminal={terminal} field={field} />
      </div>
    </>
  );
}

function Tools({ terminal, makesPrograms }: Props): ComponentChildren {
  const hasCommands = (terminal.store.run.value?.typed.length ?? 0) > 0;
  return (
    <div class="tools">
      {makesPrograms && hasCommands && (
        <button
          type="button"
          aria-label="Turn this into a program"
          title="Turn this into a program"
          onClick={async () =>
            (await loadForAction('the editor', () => import('./open-as-program.ts')))?.openAsProgram(terminal)
          }
        >
          <Icon name="code" />
        </button>
      )}
      <button type="button" title="Write or paste a manifest" onClick={() => void terminal.edit()}>
        YAML
      </button>
    </div>
  );
}

function Status({ terminal }: { readonly terminal: Terminal }): ComponentChildren {
  const running = terminal.running.value;
  const statusText = terminal.message.value || running?.status.value;
  return (
    <p class="status">
      <span aria-live="polite" aria-atomic="true">
        {statusText}
      </span>
      {running && statusText && (
        <button type="button" aria-keyshortcuts="Control+C" onClick={() => running.interrupt()}>
          Stop
        </button>
      )}
    </p>
  );
}
