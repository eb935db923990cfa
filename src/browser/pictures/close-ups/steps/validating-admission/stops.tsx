/** Step 9's stops. Gates of one kind are all asked together, so they share a stop. */
import type { ComponentChildren } from 'preact';
import type { Tone } from '../../../shapes/tone.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, type Gate, isClosed, LISTS, type List } from './facts.ts';

const stopNames: Readonly<Record<string, string>> = {
  PodSecurity: 'Security',
  ResourceQuota: 'Quota',
  plugin: 'Built-in',
  policy: 'Policy',
  webhook: 'Webhook',
  'own plugin': 'Plugin',
};

export const stopOf = ({ name, kind }: Gate): string =>
  (kind === 'plugin' && stopNames[name]) || stopNames[kind] || kind;
export const toneOf = ({ kind }: Gate): Tone => (kind === 'plugin' ? 'server' : 'reader');

export function stops(facts: Facts): Stop[] {
  const { pod, lists, gates, earlier, isStored } = facts;
  const privileged = LISTS.find((list) => lists[list].some(({ isPrivileged }) => isPrivileged));
  const first: Stop[] = earlier
    ? [
        {
          name: 'First',
          caption: earlier.stoppedBy ? (
            <>
              <Name tone="bad">{earlier.stoppedBy}</Name> rejects {earlier.pod}, which goes first.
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
      caption: privileged
        ? `The Pod “${pod}” has a privileged container.`
        : `The Pod ${pod} waits at the last checks.`,
      shows: lists,
    },
    ...first,
    ...[...new Set(gates.map(stopOf))].map((name): Stop => {
      const own = gates.filter((gate) => stopOf(gate) === name);
      const gate =
        own.find(isClosed) ?? own.find(({ outcome }) => outcome !== 'not asked') ?? (own[0] as Gate);
      return {
        name,
        caption: captionOf(gate, facts, privileged),
        plays: ({ callee, object }) => object === pod && own.some((each) => isCalled(each, callee)),
        shows: own,
        isMissed: gate.outcome === 'not reached',
        seconds: 1.8,
      };
    }),
    {
      name: 'End',
      caption: answerOf(facts, privileged),
      shows: isStored,
      isMissed: gates.some(isClosed),
      seconds: 1.4,
    },
  ];
}

/** A policy's call also names its binding, in parentheses. */
const isCalled = ({ name }: Gate, callee: string): boolean => callee.split(' (')[0] === name;

/** @param privileged the list that has a privileged container */
function answerOf({ pod, gates, isStored }: Facts, privileged: List | undefined): string {
  if (!isStored) return `Every check passes, but ${pod} isn’t stored.`;
  const policies = gates.filter(({ kind }) => kind === 'policy');
  const read = policies.flatMap(({ reads = [] }) => reads);
  const warner = gates.find(({ outcome }) => outcome === 'warned');
  if (warner) return `${warner.name} only warns, so ${pod} is stored.`;
  if (!privileged || policies.length !== 1 || read.includes(privileged))
    return `Every check passes, so ${pod} is stored.`;
  const did = read[0] ? `only read “${read[0]}”` : 'read no containers';
  return `The policy ${did}. The privileged one was in “${privileged}”.`;
}

function captionOf(gate: Gate, { pod, earlier }: Facts, privileged: List | undefined): ComponentChildren {
  const { name, kind, outcome, reads } = gate;
  if (isClosed(gate) && earlier?.stoppedBy) {
    const other = earlier.stoppedBy === name ? ' and' : `, and ${earlier.stoppedBy} rejects`;
    return (
      <>
        <Name tone="bad">{name}</Name> rejects {pod}
        {other} {earlier.pod}, so neither is stored.
      </>
    );
  }
  const looks =
    reads?.length === 0
      ? kind === 'policy'
        ? `reads no containers, and allows ${pod}`
        : 'allows anything in this namespace'
      : reads?.length === 1
        ? `reads only “${reads[0]}”, and allows ${pod}`
        : `lets ${pod} through`;
  const did = {
    allowed: looks,
    warned: `only warns about ${pod}`,
    rejected:
      privileged && reads?.includes(privileged)
        ? `reads “${privileged}”, and rejects ${pod}`
        : `rejects ${pod}, so it’s never stored`,
    failed: `fails, so ${pod} is never stored`,
    ignored: 'fails, and is ignored',
    'not asked': `doesn’t apply to ${pod}`,
    'not reached': `never sees ${pod}`,
  }[outcome];
  return (
    <>
      <Name tone={isClosed(gate) ? 'bad' : toneOf(gate)}>{name}</Name> {did}.
    </>
  );
}
