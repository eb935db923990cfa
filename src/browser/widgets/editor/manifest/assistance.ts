/**
 * Adds autocompletion, hover help and linting for Kubernetes manifests to CodeMirror. This module is
 * lazy-loaded.
 */
import {
  acceptCompletion,
  autocompletion,
  type CompletionContext,
  type CompletionResult,
  completionStatus,
} from '@codemirror/autocomplete';
import { type Diagnostic, forEachDiagnostic, linter, setDiagnosticsEffect } from '@codemirror/lint';
import { type EditorState, type Extension, Prec, type Transaction } from '@codemirror/state';
import { EditorView, hoverTooltip, keymap, type Tooltip } from '@codemirror/view';
import { load } from '../../../base/loading/load.ts';
import { problemsBelowLines } from '../codemirror-problems.ts';
import type { EditorProblem } from '../editor.ts';
import { fieldNameAt, suggestionsAt } from './completions.ts';
import { describeGoType, type ManifestField } from './documents.ts';
import { findManifestMistakes } from './mistakes.ts';

/** How long to wait after typing before linting, so that a half-typed word isn't flagged. */
const LINT_DELAY_MS = 700;

async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const { from = context.pos, text = '' } = context.matchBefore(/\w[\w./-]*/) ?? {};
  if (!text && !context.explicit) return null;
  const suggestions = await suggestionsAt(context.state.doc.toString(), from, context.pos);
  const options = suggestions.map(({ field, ...option }) => ({
    ...option,
    ...(field && { info: () => buildFieldHelp(field) }),
  }));
  // Offer nothing once a value is complete, so that Enter starts a new line.
  return options.some(({ label, detail }) => label === text && !detail) ? null : { from, options };
}

/** Builds a field's help tooltip. Returns null if the field has no description. */
async function buildFieldHelp(field: ManifestField): Promise<HTMLElement | null> {
  const text = (await load('the help for YAML', () => import('./descriptions.ts'))).descriptionOf(field);
  const type = field.struct.fields.get(field.name)?.type;
  if (!text || !type) return null;
  const [element, name] = [document.createElement('div'), document.createElement('b')];
  element.className = 'field-help';
  name.textContent = field.name;
  element.append(name, ` (${describeGoType(type)})\n${text}`);
  return element;
}

/** The editors in which the reader has typed since they last used the pointer, which often rests on a field's name. */
const typedIn = new WeakSet<EditorView>();

const trackPointer = EditorView.domEventObservers({
  keydown: (_event, view) => void typedIn.add(view),
  beforeinput: (_event, view) => void typedIn.add(view),
  pointerdown: (_event, view) => void typedIn.delete(view),
  // Browsers also fire this event when the text moves under a resting pointer.
  pointermove: ({ movementX, movementY }, view) => void ((movementX || movementY) && typedIn.delete(view)),
});

async function hover(view: EditorView, offset: number): Promise<Tooltip | null> {
  const field = fieldNameAt(view.state.doc.toString(), offset);
  const dom = field && (await buildFieldHelp(field));
  if (!dom || typedIn.has(view)) return null;
  // Open away from the cursor's line.
  const above = view.hasFocus && view.state.selection.main.head > view.state.doc.lineAt(offset).to;
  return { pos: field.from, end: field.to, above, create: () => ({ dom }) };
}

const isChoosing = (state: EditorState): boolean => completionStatus(state) === 'active';

/** Lints the file. While the autocomplete menu is open, returns the existing diagnostics instead. */
async function diagnose({ state }: EditorView): Promise<Diagnostic[]> {
  if (!isChoosing(state))
    return (await findManifestMistakes(state.doc.toString())).map((mistake) => ({
      ...mistake,
      severity: 'error',
    }));
  const marks: Diagnostic[] = [];
  forEachDiagnostic(state, (mark, from, to) => marks.push({ ...mark, from, to }));
  return marks;
}

function problemsIn({ effects, newDoc }: Transaction): EditorProblem[] | undefined {
  return effects
    .find((effect) => effect.is(setDiagnosticsEffect))
    ?.value.map(({ from, message }) => ({ line: newDoc.lineAt(from).number, column: 1, message }));
}

/**
 * Styles for errors and tooltips. `&dark` is for the terminal's editor, which is dark in both of the page's
 * color schemes.
 */
const theme = EditorView.baseTheme({
  '&light': {
    '--mistake': 'var(--bad)',
    '--list': 'var(--paper-raised)',
    '--list-edge': 'var(--rule-strong)',
  },
  '&dark': { '--mistake': '#ff9492', '--list': 'oklch(30% 0.02 255)', '--list-edge': 'oklch(45% 0.02 255)' },
  '.cm-content .problem': {
    padding: '0 0.5rem 0.125rem',
    // A long message wraps, and doesn't make the editor wider.
    contain: 'inline-size',
    font: '400 var(--size-small) / 1.25rem var(--sans)',
    color: 'var(--mistake)',
    whiteSpace: 'pre-wrap',
  },
  '.cm-content .cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--mistake)',
    textUnderlineOffset: '3px',
  },
  '&.cm-editor .cm-tooltip': {
    border: '1px solid var(--list-edge)',
    borderRadius: '6px',
    background: 'var(--list)',
  },
  '&.cm-editor .cm-tooltip.cm-completionInfo': { padding: '0' },
  // On a phone, the description is below the chosen line. If the list opens upward, that would cover the cursor.
  '.cm-tooltip-above .cm-completionInfo[class*="-narrow"]': {
    top: 'auto !important',
    bottom: '100% !important',
  },
  '.field-help': {
    boxSizing: 'border-box',
    maxWidth: 'min(20rem, 90vw)',
    maxHeight: '12rem',
    overflowY: 'auto',
    padding: '0.3rem 0.6rem',
    font: '400 var(--size-small) / 1.4 var(--sans)',
    whiteSpace: 'pre-line',
    overflowWrap: 'anywhere',
  },
  '&.cm-editor .cm-tooltip.cm-tooltip-autocomplete': {
    '& > ul': { borderRadius: '5px', fontFamily: 'var(--mono)', maxHeight: '12em' },
    '& > ul > li': { padding: '0.2rem 0.6rem' },
    '& > ul > li[aria-selected]': {
      background: 'color-mix(in oklch, currentcolor 16%, transparent)',
      color: 'inherit',
    },
    '& .cm-completionMatchedText': { textDecoration: 'none', fontWeight: '700' },
    '& .cm-completionDetail': { marginLeft: '1em', font: '400 0.95em var(--sans)' },
  },
});

export const assistance = (): Extension => [
  autocompletion({ override: [complete], icons: false }),
  trackPointer,
  hoverTooltip(hover, { hideOnChange: true }),
  Prec.highest(keymap.of([{ key: 'Tab', run: acceptCompletion }])),
  linter(diagnose, {
    delay: LINT_DELAY_MS,
    needsRefresh: ({ startState, state }) => isChoosing(startState) && !isChoosing(state),
    // No error tooltips, because the messages already appear below their lines.
    tooltipFilter: () => [],
  }),
  problemsBelowLines(problemsIn),
  theme,
];
