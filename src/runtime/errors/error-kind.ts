/** Says where an error came from, which decides its label and its color. */
import type { CellError, ErrorKind } from '../protocol.ts';

export const errorSourceLabels: Readonly<Record<ErrorKind, string>> = {
  cell: 'Your program',
  engine: 'The cluster',
  page: 'This page',
};

/** The errors that mean that a runtime or the page has failed. */
const pageErrorNames = ['NodeExited', 'OutputCut', 'BrowserError', 'Stopped', 'WebContainerError'];
/** The engine's error classes. */
const engineErrorNames = ['DeadlineError', 'ProcessError', 'StatusError'];

export function errorKind({ kind, name }: CellError): ErrorKind {
  if (kind) return kind;
  if (pageErrorNames.includes(name)) return 'page';
  return engineErrorNames.includes(name) ? 'engine' : 'cell';
}
