/** The line where commands are typed, with its prompt, completions, and the keys that a phone lacks. */
import type { ComponentChildren, RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { InputLine } from '../../state/terminal/line.ts';
import type { Terminal } from '../../state/terminal/terminal.ts';
import { Icon } from './icon.tsx';
import { handleShellKey } from './shell-keys.ts';

const ROWS_MAX = 8;
/** The size limit for a paste. A browser would take minutes to render much more. */
const PASTED_CHARS_MAX = 2_000_000;
/** How many completions a screen reader names. */
const SPOKEN_CHOICES_MAX = 8;

interface Props {
  readonly terminal: Terminal;
  readonly field: RefObject<HTMLTextAreaElement | null>;
}

export function LineView({ terminal, field }: Props): ComponentChildren {
  const { line, message } = terminal;
  const draft = line.draft.value;
  const search = line.search.value;
  const isInContainer = terminal.isInContainer.value;
  const isLocalShell = !isInContainer && !terminal.login.value;
  /**
   * Whether Tab moves the focus instead of completing. It's set after Escape, or when there was nothing to
   * complete.
   */
  const tabLeaves = useRef(false);
  const focus = (): void => field.current?.focus({ preventScroll: true });

  useLayoutEffect(() => {
    if (draft.caret !== undefined) field.current?.setSelectionRange(draft.caret, draft.caret);
  }, [draft]);

  const complete = async (): Promise<void> => {
    if (await terminal.complete(field.current?.selectionStart ?? line.text.length)) return;
    tabLeaves.current = true;
    message.value = 'Nothing to complete. Press Tab again to leave the line.';
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.isComposing || !field.current) return;
    if (handleShellKey(terminal, event, field.current)) return event.preventDefault();
    if (event.key === 'Escape') tabLeaves.current = true;
    if (
      event.key !== 'Tab' ||
      event.shiftKey ||
      tabLeaves.current ||
      isInContainer ||
      line.text.trim() === ''
    )
      return;
    event.preventDefault();
    void complete();
  };
  const limitPaste = (event: ClipboardEvent): void => {
    const { length } = event.clipboardData?.getData('text') ?? '';
    if (length <= PASTED_CHARS_MAX) return;
    event.preventDefault();
    message.value = `That's ${Math.round(length / 1e6)} MB. You can paste up to ${PASTED_CHARS_MAX / 1e6} MB here.`;
  };
  /** Stops a button from taking the focus, which would close a phone's keyboard. */
  const keepFocus = (event: Event): void => event.preventDefault();

  return (
    <>
      <Choices line={line} onPick={focus} />
      <p class="match" aria-live="polite" aria-atomic="true">
        {search?.hasFailed && (
          <span>
            No {search.found ? 'earlier ' : ''}command contains "{draft.text}".
          </span>
        )}
        {search?.found?.line}
      </p>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void terminal.submit(line.consume());
        }}
      >
        <label>
          <span class="sign" aria-hidden="true">
            {search ? 'Search:' : terminal.prompt}
          </span>
          <textarea
            name="line"
            ref={field}
            value={draft.text}
            rows={Math.min(ROWS_MAX, draft.text.split('\n').length)}
            placeholder={isLocalShell && !search ? 'kubectl get pods' : ''}
            aria-label={labelOf(terminal)}
            aria-describedby="terminal-keys"
            autocomplete="off"
            autocapitalize="off"
            autoCorrect="off"
            spellcheck={false}
            enterkeyhint="go"
            onInput={({ currentTarget }) => {
              tabLeaves.current = false;
              line.handleInput(currentTarget.value);
            }}
            onKeyDown={onKeyDown}
            onPaste={limitPaste}
          />
        </label>
        <span class="keys">
          <button
            type="button"
            aria-label="Last command"
            onMouseDown={keepFocus}
            onClick={() => line.recall(-1)}
          >
            <Icon name="up" />
          </button>
          <button
            type="button"
            disabled={isInContainer}
            onMouseDown={keepFocus}
            onClick={() => void complete()}
          >
            Tab
          </button>
          <button type="submit">Run</button>
        </span>
      </form>
      <p id="terminal-keys" hidden>
        To type, your screen reader must be in focus mode. If Orca is in browse mode, press Orca+A. Press Tab
        to complete a word, Shift+Tab to get to the output, and Escape to leave the terminal. Type help for
        more.
      </p>
    </>
  );
}

function labelOf({ isInContainer, login }: Terminal): string {
  if (isInContainer.value) return 'Input for the container';
  return login.value ? `Command on ${login.value.host}` : 'kubectl command';
}

function Choices({ line, onPick }: { readonly line: InputLine; onPick(): void }): ComponentChildren {
  const choices = line.choices.value;
  const spoken = choices.slice(0, SPOKEN_CHOICES_MAX).map(({ word }) => word);
  return (
    <div class="choices">
      <span class="visually-hidden" aria-live="polite" aria-atomic="true">
        {choices.length > 0 &&
          `${choices.length} completions: ${spoken.join(', ')}${choices.length > spoken.length ? ', …' : ''}`}
      </span>
      {choices.map(({ word, note, text, caret }) => (
        <button
          key={word}
          type="button"
          title={note}
          onClick={() => {
            line.write(text, caret);
            onPick();
          }}
        >
          {word}
        </button>
      ))}
    </div>
  );
}
