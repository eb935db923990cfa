/** Joins lines that were wrapped. A terminal breaks them at a fixed column, and an editor breaks them between words. */

import { indentOf } from '@one-pod/simulator/workbench/export/kubectl-yaml.ts';
import { TERMINAL_WIDTH_MIN, widthOf } from '@one-pod/simulator/workbench/export/pasted-text.ts';
import { isEventRow } from './event-rows.ts';

/** The length at which joining stops. Longer text isn't a wrapped line, but something else, such as a log. */
const LENGTH_MAX = 20_000;

/** The vocabulary of the scheduler's messages, used to decide whether a line break split a word. */
const words = new Set(
  `a affinity affinity/selector allocate anti-affinity are available bind bound claims conflict constraints cpu deallocate
  didn't ephemeral-storage exceed existing find for found free had has have helpful immediate incoming insufficient is many
  match memory new no node node(s) nodes not persistent persistentvolumeclaim persistentvolumeclaims persistentvolume's pod
  pod's pods ports preemption requested rules satisfy schedule scheduling selector spread taint taint(s) taints that the to
  tolerate too topology unbound unschedulable untolerated victims volume volumes were zone`.split(/\s+/),
);

const isWord = (text: string): boolean => words.has(text.toLowerCase().replace(/[.,:]$/, ''));
const isField = (line: string): boolean => /^\s*[A-Z][\w -]*:(?:\s|$)/.test(line);
const isHeading = (line: string): boolean =>
  /^\s*(?:Type +Reason|LAST SEEN|NAMESPACE|NAME )|^ {2,}-{4}/.test(line);

/**
 * Joins the wrapped lines in `kubectl describe` output or a table of events. Top-level lines must not be
 * indented.
 */
export function unwrap(lines: readonly string[]): string[] {
  const width = widthOf(lines);
  const hasIndents = lines.some((line) => line.startsWith('  '));
  const isFragment = (line: string): boolean => hasIndents && /^ ?\S/.test(line) && !isField(line);
  const fullLines = lines.filter((line, index) => line.length === width && lines[index + 1]?.trim());
  const isFromTerminal = width >= TERMINAL_WIDTH_MIN && fullLines.length > 1;
  const joined: string[] = [];
  for (const [index, line] of lines.entries()) {
    const [previous = '', start = ''] = [lines[index - 1], joined.at(-1)];
    const isFull = previous.length === width;
    const continues = (): boolean => {
      if (start.length > LENGTH_MAX) return false;
      if (!line.trim() || !previous.trim() || isEventRow(line) || isHeading(line)) return false;
      if (isEventRow(start)) return !/^(?:Events|Name):/.test(line);
      if (previous.length >= TERMINAL_WIDTH_MIN && isFragment(line)) return true;
      return isFromTerminal && isFull && !isField(line) && indentOf(line) !== indentOf(start);
    };
    if (continues()) joined[joined.length - 1] += gapBetween(previous, line, isFull) + line;
    else joined.push(line);
  }
  return joined;
}

/** Joins all the lines of a single wrapped message. */
export function asOneLine(lines: readonly string[]): string {
  const width = widthOf(lines);
  const gapBefore = (line: string, previous = ''): string =>
    gapBetween(previous, line, previous.length === width);
  return lines.map((line, index) => gapBefore(line, lines[index - 1]) + line).join('');
}

function gapBetween(before: string, after: string, isFull: boolean): string {
  const [end = '', start = ''] = [before.split(' ').at(-1), after.split(' ')[0]];
  if (!end || !start || isWord(end + start) || /^[.,:](?: |$)/.test(after)) return '';
  const isBetweenWords =
    /[,:]$/.test(end) || isWord(end.replace(/\.$/, '')) || (isWord(start) && /[\d.}]$/.test(end));
  return isFull && !isBetweenWords ? '' : ' ';
}
