/** Step 9's stops. Admission checks (gates) of one kind, such as all webhooks, share a stop. */
import type { ComponentChildren } from 'preact';
import { formatList } from '../../../../../explain/words.ts';
import type { Tone } from '../../../shapes/tone.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { BOOK_POLICY, type Facts, type Gate, isClosed, isOff, type PodField } from './facts.ts';

const stopNames: Readonly<Record<string, string>> = {
  PodSecurity: 'Security',
  ResourceQuota: 'Quota',
  plugin: 'Built-in',
  policy: 'Policy',
  webhook: 'Webhook',
  'own plugin': 'Plugin',
};

/** The stop at which the Pod that was sent before the main one goes through the checks. */
export const EARLIER_STOP = 'First Pod';

export const labelOf = (name: string): string => (name === BOOK_POLICY ? 'Your policy' : name);

export const stopOf = ({ name, kind }: Gate): string =>
  (kind === 'plugin' && stopNames[name]) || stopNames[kind] || kind;
export const toneOf = ({ kind }: Gate): Tone => (kind === 'plugin' ? 'server' : 'reader');

export function stops(facts: Facts): Stop[] {
  const { pod, parts, gates, earlier, isStored } = facts;
  const first: Stop[] = earlier
    ? [
        {
          name: EARLIER_STOP,
          caption: earlier.stoppedBy ? (
            <>
              <Name tone="bad">{labelOf(earlier.stoppedBy)}</Name> rejects {earlier.pod}, which goes first.
            </>
          ) : (
            `${earlier.pod} goes first, and passes every check.`
          ),
          shows: earlier,
          plays: ({ object }) => object === earlier.pod,
          seconds: 2.4,
        },
      ]
    : [];
  return [
    {
      name: 'Start',
      caption: `The Pod ${pod} waits at the last checks.`,
      shows: [pod, parts.length],
    },
    ...first,
    ...[...new Set(gates.filter((gate) => !isOff(gate)).map(stopOf))].map((name): Stop => {
      const gatesAtStop = gates.filter((gate) => stopOf(gate) === name);
      const gate =
        gatesAtStop.find(isClosed) ??
        gatesAtStop.find(({ outcome }) => outcome !== 'not asked') ??
        (gatesAtStop[0] as Gate);
      return {
        name,
        caption: captionOf(gate, facts),
        plays: ({ callee, object }) => object === pod && gatesAtStop.some(({ name }) => name === callee),
        shows: gatesAtStop,
        isMissed: gate.outcome === 'not reached',
        seconds: 1.8,
      };
    }),
    {
      name: 'End',
      caption: describeOutcome(facts),
      shows: isStored,
      isMissed: gates.some(isClosed),
      seconds: 1.4,
    },
  ];
}

const formatFieldNames = (parts: readonly PodField[]): string =>
  parts.length > 2
    ? `${parts.length} fields`
    : parts
        .map(({ name }) => `“${name}”`)
        .reverse()
        .join(' and ');

function describeOutcome({ pod, gates, parts, isStored, warnedLine }: Facts): string {
  if (!isStored) return `No check rejects ${pod}, but it isn’t stored.`;
  const lenient = gates.find(({ outcome }) => outcome === 'warned' || outcome === 'audited');
  if (lenient?.warnedLevel)
    return `PodSecurity allows ${pod}${lenient.level === 'off' ? '' : ` at “${lenient.level}”`}, but warns that it would fail “${lenient.warnedLevel}”.`;
  if (lenient)
    return `${labelOf(lenient.name)} only ${lenient.outcome === 'warned' ? 'warns' : 'audits'}, so ${pod} is stored.`;
  const ignored = gates.find(({ outcome }) => outcome === 'ignored');
  if (ignored) return `${labelOf(ignored.name)} fails, but is ignored, so ${pod} is stored.`;
  const policies = gates.filter(({ kind }) => kind === 'policy');
  if (policies.length > 0 && policies.every(({ outcome }) => outcome === 'not asked'))
    return `No policy matches ${pod}, so it’s stored.`;
  if (warnedLine) return `${pod} is stored, but your policy has a warning on line ${warnedLine}.`;
  const read = policies.flatMap(({ reads = [] }) => reads.map(({ name }) => name));
  const unread = parts.filter(({ name }) => !read.includes(name));
  return read.includes('containers') && unread.length > 0
    ? `The policy never read ${formatFieldNames(unread)}, and ${pod} gets in.`
    : `No check rejects ${pod}, so it can be stored.`;
}

function captionOf(gate: Gate, { pod, earlier }: Facts): ComponentChildren {
  const { name, kind, outcome, reads } = gate;
  if (isClosed(gate) && earlier?.stoppedBy) {
    const other =
      earlier.stoppedBy === name
        ? ' and'
        : `, and ${labelOf(earlier.stoppedBy).replace('Your ', 'your ')} rejects`;
    return (
      <>
        <Name tone="bad">{labelOf(name)}</Name> rejects {pod}
        {other} {earlier.pod}, so neither is stored.
      </>
    );
  }
  const [last, , third] = kind === 'policy' ? (reads ?? []) : [];
  // Too many fields to name say less than the one that decided.
  const decisive = last?.missing ? `no ${formatList(last.missing, 'or', 3)}` : `“${last?.content}”`;
  const finding =
    (third || last?.missing) && isClosed(gate)
      ? `finds ${decisive}`
      : `reads ${formatFieldNames(reads ?? [])}`;
  const reading = last ? `${finding}, and ` : '';
  const action = {
    allowed: `${reading}allows ${pod}`,
    warned: `only warns about ${pod}`,
    audited: `only notes ${pod} in the audit log`,
    rejected: reading ? `${reading}rejects ${pod}` : `rejects ${pod}, so it’s never stored`,
    failed: `fails, so ${pod} is never stored`,
    ignored: 'fails, and is ignored',
    'not asked': `doesn’t match ${pod}`,
    'not reached': `never sees ${pod}`,
  }[outcome];
  return (
    <>
      <Name tone={isClosed(gate) ? 'bad' : toneOf(gate)}>{labelOf(name)}</Name> {action}.
    </>
  );
}
