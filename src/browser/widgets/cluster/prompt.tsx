/** The command prompt below the log of "Your cluster" or a chapter, with suggested commands to click. */
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { StoreLog } from '../../../compact/driver/store-log.ts';
import { focusPrompt } from '../../base/dom/focus-prompt.ts';
import { COMMANDS_MAX, parseCommandLines } from './commands-text.ts';

interface Props {
  readonly log: StoreLog;
  /** The commands that get a button. A button leaves out the leading `kubectl`. */
  readonly suggestions: readonly string[];
  /** Called with the entered commands. Leave it undefined to disable the prompt. */
  readonly onType: ((lines: string[]) => void) | undefined;
}

export function Prompt({ log, suggestions, onType }: Props): VNode {
  const field = useRef<HTMLInputElement>(null);
  /** The position in the command history (ArrowUp goes back), and the text that was in the field before. */
  const recall = useRef({ back: 0, draft: '' }).current;
  useEffect(() => {
    const terminal = field.current?.form?.parentElement;
    const focus = (event: Event): void => focusPrompt(event, field.current);
    terminal?.addEventListener('click', focus);
    return () => terminal?.removeEventListener('click', focus);
  }, []);

  const type = (text: string): boolean => {
    const lines = parseCommandLines(text);
    const fits = log.commands.length + lines.length <= COMMANDS_MAX;
    field.current?.setCustomValidity(
      fits ? '' : `The log holds ${COMMANDS_MAX} commands. Remove some to go on.`,
    );
    field.current?.reportValidity();
    if (fits && lines.length > 0) onType?.(lines);
    return fits;
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    if (field.current && type(field.current.value)) [field.current.value, recall.back] = ['', 0];
  };
  // Runs a multi-line paste directly, because the input would join its lines into one.
  const paste = (event: ClipboardEvent): void => {
    const text = event.clipboardData?.getData('text/plain').trim() ?? '';
    if (!text.includes('\n')) return;
    event.preventDefault();
    type(text);
  };
  const browseHistory = (event: KeyboardEvent): void => {
    const step = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (!step || !field.current) return;
    event.preventDefault();
    if (recall.back === 0) recall.draft = field.current.value;
    recall.back = Math.max(0, Math.min(log.commands.length, recall.back + step));
    field.current.value = log.commands[log.commands.length - recall.back]?.line ?? recall.draft;
  };

  return (
    <form class="cluster-prompt" translate={false} noValidate onSubmit={submit}>
      <label>
        <span aria-hidden="true">$</span>
        <input
          ref={field}
          aria-label="kubectl command"
          placeholder="Type a command, or help"
          disabled={!onType}
          autocomplete="off"
          autocapitalize="off"
          autoCorrect="off"
          spellcheck={false}
          enterkeyhint="send"
          onKeyDown={browseHistory}
          onPaste={paste}
        />
      </label>
      <fieldset aria-label="Commands to try">
        {/* The buttons line up on the right, so count from there. Then none moves far if there are fewer. */}
        {suggestions.map((command, at) => (
          <button
            key={suggestions.length - at}
            type="button"
            disabled={!onType}
            onClick={() => type(command)}
          >
            {command.replace(/^kubectl /, '')}
          </button>
        ))}
      </fieldset>
    </form>
  );
}
