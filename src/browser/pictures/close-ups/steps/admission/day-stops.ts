/** The busy day's stops. The last caption says what the reader's webhook or policy did. */
import { counted } from '../../../../base/words/count-words.ts';
import type { Stop } from '../../close-up.ts';
import type { PodChange } from './changes.ts';
import { type Check, type Day, isRefusal, type PodRow, titleOf } from './day.ts';

export function dayStops({ phase, rows }: Day): Stop[] {
  const isMutating = phase === 'mutating';
  const captions = isMutating ? webhookCaptions(rows) : policyCaptions(rows);
  const names = isMutating ? ['Call 1', 'Call 2', 'Result'] : ['Security', 'Policy', 'Result'];
  return [
    {
      name: 'Pods',
      caption: `kubectl sends ${counted(rows.length, 'Pod')}. They differ as real ones do.`,
    },
    ...names.map((name, column) => ({
      name,
      caption: captions[column],
      shows: rows.map((row) => row.checks[column] ?? row),
      seconds: column < 2 ? 1.6 : 0.8,
    })),
  ];
}

/** "the Pod plain", "3 Pods" or "all 8 Pods". */
function podWords(some: readonly PodRow[], all: readonly PodRow[]): string {
  if (some.length === 1 && some[0]) return `the Pod ${titleOf(some[0])}`;
  return `${some.length === all.length ? 'all ' : ''}${some.length} Pods`;
}

const list = new Intl.ListFormat('en');

/** "changed 6 Pods and rejected 2 Pods". Empty if the checks had no effect. */
function effectOf(rows: readonly PodRow[], column: 0 | 1): string {
  const where = (holds: (check: Check) => boolean): PodRow[] =>
    rows.filter(({ checks }) => holds(checks[column]));
  const effects = Object.entries({
    changed: where(({ changes }) => changes.length > 0),
    rejected: where(({ result }) => result === 'rejected'),
    'failed on': where(({ result }) => result === 'failed'),
  }).filter(([, some]) => some.length > 0);
  return list.format(effects.map(([verb, some]) => `${verb} ${podWords(some, rows)}`));
}

/** Why a check had no effect. */
function idleWords(rows: readonly PodRow[], column: 0 | 1, otherwise: string): string {
  const called = rows.filter(({ checks }) => checks[column].result !== 'not called');
  const warned = called.filter(({ isStored, note }) => isStored && note);
  if (called.length === 0) return 'wasn’t called for any Pod';
  return `allowed ${podWords(called, rows)}${warned.length > 0 ? `, ${warned.length} with a warning` : otherwise}`;
}

/** "added the container log to 7 Pods" or "added requests to 7 Pods", if that's all that the first call did. */
function sharedChange(rows: readonly PodRow[]): string | undefined {
  const changed = rows.filter(({ checks }) => checks[0].changes.length > 0);
  const [first, ...others] = changed.flatMap(({ checks }) => checks[0].changes);
  const same = (field: keyof PodChange): boolean => others.every((each) => each[field] === first?.[field]);
  if (!first || !same('noun') || rows.some(({ checks }) => isRefusal(checks[0]))) return undefined;
  const verb = same('verb') ? first.verb : 'changed';
  const thing = same('name') ? `the ${first.noun || 'field'} ${first.name}` : `${first.noun || 'field'}s`;
  return `${verb} ${thing} ${verb === 'added' ? 'to' : 'in'} ${podWords(changed, rows)}`;
}

function webhookCaptions(rows: readonly PodRow[]): string[] {
  const did = sharedChange(rows) ?? (effectOf(rows, 0) || idleWords(rows, 0, ', but returned no changes'));
  const again = effectOf(rows, 1);
  const invalid = rows.filter(({ isStored, note }) => !isStored && note).length;
  const isCalledAgain = rows.some(({ checks }) => checks[1].result !== 'not called');
  const isRepeat = rows.every(
    ({ checks: [first, second] }) => first.changes.length === second.changes.length,
  );
  const isStable = isCalledAgain && !again && sharedChange(rows) !== undefined;
  const end =
    invalid > 0 ? ` The API server then rejected ${invalid}.` : isStable ? ' Call 2 changed nothing.' : '';
  const second =
    again && (isRepeat && again === effectOf(rows, 0) ? ', twice' : `. Its second call ${again}`);
  return [
    `Your webhook ${did}.`,
    isCalledAgain
      ? 'After another change, your webhook is called again.'
      : 'Your webhook gets no second call.',
    `Your webhook ${did}${second}.${end}`,
  ];
}

function policyCaptions(rows: readonly PodRow[]): string[] {
  const builtIn = `PodSecurity ${effectOf(rows, 0) || 'rejected no Pods'}.`;
  const own = `Your policy ${effectOf(rows, 1) || idleWords(rows, 1, '')}.`;
  const stored = rows.filter(({ isStored }) => isStored).length;
  const end = stored < rows.length ? ` ${stored} of ${rows.length} got in.` : '';
  return [builtIn, own, effectOf(rows, 0) ? `${builtIn} ${own}` : own + end];
}
