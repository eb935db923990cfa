/** The list of diffs above the admission table's rows. It shows each distinct mutation once. */
import type { ComponentChildren } from 'preact';
import { count, formatList } from '../../../../../explain/words.ts';
import { useFold } from './fold.tsx';
import type { TrialTable } from './rows.ts';
import type { SharedChange } from './shared-changes.ts';

const CHANGES_IN_VIEW = 3;
const LINES_IN_VIEW = 10;
/** The most objects that a heading lists by name. Beyond that, it gives a count. */
const NAMES_MAX = 3;

const containerPhrases = {
  all: ', in every container',
  'no init': ', in every container except init containers',
  some: ', in some containers',
};

export function ChangeList({ table }: { table: TrialTable }): ComponentChildren {
  const { shown, button } = useFold(table.changes, CHANGES_IN_VIEW, 'changes');
  if (shown.length === 0) return null;
  return (
    <div class="request-changes">
      {shown.map((change, index) => (
        <Change key={index} heading={headingOf(change, table)} lines={change.lines} />
      ))}
      {button}
    </div>
  );
}

function Change({ heading, lines }: Pick<SharedChange, 'lines'> & { heading: string }): ComponentChildren {
  const { shown, button } = useFold(lines, LINES_IN_VIEW, 'lines');
  return (
    <div>
      <p class="request-heading">{heading}</p>
      <div class="request-diff" data-tone="reader" translate={false}>
        {shown.map(({ text, mark }, index) => (
          <div key={index} data-mark={mark}>
            {mark === 'added' ? '+' : mark === 'removed' ? '−' : ' '} {text}
          </div>
        ))}
      </div>
      {button}
    </div>
  );
}

function headingOf(
  { titles, by, containers, isExample }: SharedChange,
  { rows, changes }: TrialTable,
): string {
  const changedRows = rows.filter(({ title }) => titles.includes(title));
  const arePods = changedRows.every(({ subject }) => /^Pods?\b/.test(subject));
  const who =
    changedRows.length > NAMES_MAX
      ? count(changedRows.length, arePods ? 'Pod' : 'object')
      : formatList(changedRows.map(({ subject, name }) => `${subject} ${name}`));
  const verb = changedRows.length === 1 && changedRows[0]?.subject === changedRows[0]?.kind ? 'gets' : 'get';
  const source = changes.some((each) => each.by !== by) ? ` from ${by}` : '';
  return `${who} ${verb} ${isExample ? 'a change like this' : 'this change'}${source}${containers ? containerPhrases[containers] : ''}`;
}
