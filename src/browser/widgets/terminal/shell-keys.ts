/** The keys of a shell, except for Tab: Enter, Escape, the arrows, and Ctrl with C, D, L, R, U or Y. */
import { END_OF_INPUT } from '../../state/terminal/container-input.ts';
import type { Terminal } from '../../state/terminal/terminal.ts';

type Key = Pick<KeyboardEvent, 'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>;
type Selection = Pick<HTMLTextAreaElement, 'selectionStart' | 'selectionEnd'>;

/** Handles a key in the terminal's input. Returns false if the browser should handle it instead. */
export function handleShellKey(terminal: Terminal, event: Key, selection: Selection): boolean {
  const { line } = terminal;
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event;
  if (key === 'Enter' && !shiftKey) {
    void terminal.submit(line.consume());
    return true;
  }
  if (metaKey || altKey || shiftKey) return false;
  if (ctrlKey) return pressControl(terminal, key, selection);
  if (line.search.value && /^(Escape|Tab|Arrow\w+|Home|End)$/.test(key)) {
    line.acceptMatch();
    return true;
  }
  if (key === 'Escape' && line.choices.value.length > 0) {
    line.choices.value = [];
    return true;
  }
  // In multiline input, the arrows only recall history from the first or last line.
  if (key === 'ArrowUp')
    return !line.text.slice(0, selection.selectionStart).includes('\n') && line.recall(-1);
  if (key === 'ArrowDown') return !line.text.slice(selection.selectionStart).includes('\n') && line.recall(1);
  return false;
}

function pressControl(terminal: Terminal, key: string, { selectionStart, selectionEnd }: Selection): boolean {
  const { line, log, login } = terminal;
  const running = terminal.running.value;
  const input = running?.input.value;
  switch (key) {
    case 'c':
      // If text is selected, let the browser copy it.
      if (selectionStart !== selectionEnd) return false;
      if (running && !(input && line.text)) running.interrupt();
      else line.cut(line.text.length);
      return true;
    case 'd':
      if (line.text === '' && input) input.add(END_OF_INPUT);
      else if (line.text === '' && login.value) void terminal.submit('exit');
      return true;
    case 'l':
      log.clear();
      return true;
    case 'r':
      line.searchBack();
      return true;
    case 'u':
      line.cut(selectionEnd);
      return true;
    case 'y':
      line.yank(selectionStart);
      return true;
    default:
      return false;
  }
}
