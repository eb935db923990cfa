/** vi's keys, from @replit/codemirror-vim, and the commands that save a file and close it. */
import { closeCompletion } from '@codemirror/autocomplete';
import { indentLess, indentMore } from '@codemirror/commands';
import type { Extension } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { type CodeMirrorV, getCM, Vim, vim } from '@replit/codemirror-vim';
import type { OpenFile } from '../../state/terminal/open-file.ts';

export type ViMode = 'command' | 'insert' | 'visual';

const UNSAVED = 'No write since last change. Type :wq to save, or :q! to discard your changes.';

const isInserting = (view: EditorView): boolean => getCM(view)?.state.vim?.insertMode ?? false;

/** The vi key bindings. Tab indents in insert mode, and otherwise leaves the editor. */
export const viKeys = (): Extension => [
  // One Escape closes the list of completions and ends the insertion, so that `:wq` can follow.
  EditorView.domEventObservers({
    keydown: ({ key }, view) => void (key === 'Escape' && closeCompletion(view)),
  }),
  vim(),
  keymap.of([
    {
      key: 'Tab',
      run: (view) => isInserting(view) && indentMore(view),
      shift: (view) => isInserting(view) && indentLess(view),
    },
  ]),
];

interface Listeners {
  onMode(mode: ViMode): void;
  showMessage(message: string): void;
}

/**
 * Binds `:w`, `:q` and similar commands to this file. They're global in codemirror-vim, which is fine because
 * only one file is open at a time.
 */
export function startVi(view: EditorView, file: OpenFile, { onMode, showMessage }: Listeners): void {
  const editor = getCM(view) as CodeMirrorV;
  const quit: Parameters<typeof Vim.defineEx>[2] = (_editor, { argString = '' }) => {
    if (file.isChanged.value && !argString.includes('!')) showMessage(UNSAVED);
    else file.discard();
  };
  const saveAndClose = (): void => file.saveAndClose();
  Vim.defineEx('write', 'w', (_editor, { argString = '' }) => {
    if (/[^\s!]/.test(argString))
      return showMessage('This editor can’t save under another name. Type :w, and copy the file afterward.');
    file.save();
    showMessage(
      file.isAutosaved ? `"${file.name}" written` : 'The change takes effect when you quit, with :q.',
    );
  });
  Vim.defineEx('quit', 'q', quit);
  Vim.defineEx('qall', 'qa', quit);
  Vim.defineEx('cquit', 'cq', quit);
  Vim.defineEx('wq', 'wq', saveAndClose);
  Vim.defineEx('wqall', 'wqa', saveAndClose);
  Vim.defineEx('xit', 'x', saveAndClose);
  Vim.map('ZZ', ':wq<CR>', 'normal');
  Vim.map('ZQ', ':q<CR>', 'normal');

  editor.on('vim-mode-change', ({ mode }: { mode: string }) => {
    showMessage('');
    onMode(mode === 'normal' ? 'command' : mode === 'visual' ? 'visual' : 'insert');
  });
  onMode('command');

  // A click enters insert mode unless the reader has used a vi key, so that people who don't know vi can just
  // type.
  let knowsVi = false;
  editor.on('vim-keypress', (key: string) => {
    knowsVi ||= key.length === 1;
  });
  view.contentDOM.addEventListener(
    'mousedown',
    () => knowsVi || isInserting(view) || Vim.handleKey(editor, 'i', 'user'),
    {
      capture: true,
    },
  );
}
