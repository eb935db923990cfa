/**
 * Line editing, as a TTY driver does it in a real container. With `-t`, kubectl sends each key, but programs
 * read whole lines. Source: termios(3), "Canonical and noncanonical mode".
 */
import { stripVTControlCharacters } from 'node:util';

const [CTRL_C, CTRL_D, CTRL_U, DELETE] = ['\x03', '\x04', '\x15', '\x7f'];
const LINE_MAX = 4_095;

export interface LineEditorCallbacks {
  show(text: string): void;
  enter(text: string): void;
  interrupt(): void;
}

/**
 * Returns a function that handles keystrokes. It echoes them to `show`, and passes finished lines to `enter`.
 */
export function createLineEditor({ show, enter, interrupt }: LineEditorCallbacks): (keys: string) => void {
  const line: string[] = [];
  const erase = (count: number): void => show('\b \b'.repeat(line.splice(-count).length));
  const press = (key: string): void => {
    if (key === '\r' || key === '\n') {
      enter(`${line.join('')}\n`);
      show('\n');
      line.length = 0;
    } else if (key === CTRL_C) {
      line.length = 0;
      show('^C\n');
      interrupt();
    } else if (key === CTRL_D) enter(line.splice(0).join('') || CTRL_D);
    else if (key === CTRL_U) erase(line.length);
    else if (key === DELETE || key === '\b') erase(1);
    else if (key >= ' ' && line.length < LINE_MAX) {
      line.push(key);
      show(key);
    }
  };
  return (keys) => [...stripVTControlCharacters(keys)].forEach(press);
}
