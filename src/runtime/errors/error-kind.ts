/** Says where an error came from, which decides its label and its color. */
import type { CellError, ErrorKind } from '../protocol.ts';

export const errorWords: Readonly<Record<ErrorKind, string>> = {
  cell: 'Your program',
  engine: 'The cluster',
  page: 'This page',
};

/** The errors that mean that a runtime or the page has failed. */
const ofThePage = ['NodeExited', 'NotLoaded', 'OutputCut', 'BrowserError', 'Stopped', 'WebContainerError'];
/** The engine's error classes. */
const ofTheEngine = ['DeadlineError', 'ProcessError', 'StatusError'];

export function errorKind({ kind, name }: CellError): ErrorKind {
  if (kind) return kind;
  if (ofThePage.includes(name)) return 'page';
  return ofTheEngine.includes(name) ? 'engine' : 'cell';
}
