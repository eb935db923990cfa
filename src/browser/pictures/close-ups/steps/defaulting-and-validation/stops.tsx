/**
 * The validation picture's stops (keyframes): the Pod gets its defaults, is validated, and has its requested
 * resources reserved on a node.
 */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { FactTable, Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, RESOURCES, type Resource, type ResourceAmount, type ResourceAmounts } from './facts.ts';
import { isUnusual } from './spec-lines.ts';

const names: Readonly<Record<string, string>> = { cpu: 'CPU', memory: 'memory' };

const withOrigin = (amounts: ResourceAmounts, origin: ResourceAmount['origin']): Resource[] =>
  RESOURCES.filter((resource) => amounts[resource]?.origin === origin);

const defaultsOf = ({ lines }: Facts): Facts['lines'] =>
  lines.filter(({ origin, text }) => origin === 'default' && !text.endsWith(':'));

export const table = (facts: Facts): FactTable => [
  ['Field', 'Default'],
  ...defaultsOf(facts).map(({ text }) => text.trim().split(/: (.*)/, 2)),
];

export function stops(facts: Facts): Stop[] {
  const { lines, limits, requests, mistakes, node } = facts;
  const copied = lines
    .filter(({ origin, isLate, text }) => origin === 'copied' && !isLate && !text.endsWith(':'))
    .map(({ text }) => text.trim().replace(/:.*/, ''));
  const isAdmitted =
    lines.some(({ isLate }) => isLate) ||
    withOrigin(requests, 'admission').length + withOrigin(limits, 'admission').length > 0;
  const admission: Stop = {
    name: 'Admission',
    caption: mistakes
      ? 'Mutating admission sets requests or limits, too.'
      : 'The API server rejects the Pod before validation.',
    shows: [limits, requests, !mistakes],
  };
  const sent: Stop = {
    name: 'Sent',
    caption: 'Back before the plugins, your Pod still has many blanks.',
    shows: lines.filter(({ origin }) => origin === 'sent'),
  };
  if (facts.unreadable !== undefined)
    return [
      sent,
      {
        name: 'Read',
        caption: 'The API server can’t read the Pod, so it fills in nothing.',
        shows: facts.unreadable,
      },
    ];
  const defaults = defaultsOf(facts);
  const [first, second] = copied;
  const all: (Stop | false | undefined)[] = [
    sent,
    {
      name: 'Defaults',
      caption: (
        <>
          As it reads the Pod, the API server fills in{' '}
          <Name tone="server">{formatCount(defaults.length, 'default')}</Name>, each marked with +.
        </>
      ),
      shows: defaults,
      seconds: 2.4,
    },
    first !== undefined && {
      name: 'Copy',
      caption: second
        ? `${copied.length > 2 ? copied.length : 'Both'} limits are copied into the missing requests.`
        : `The ${names[first] ?? first} limit is copied into the missing request.`,
      shows: copied,
      seconds: 1.4,
    },
    (isAdmitted || !mistakes) && admission,
    {
      name: 'Check',
      caption: describeValidation(facts),
      shows: mistakes,
      isMissed: !mistakes,
      seconds: 2,
    },
    (requests.cpu ?? requests.memory) && {
      name: 'Node',
      caption: describeReservation(facts),
      shows: node,
      isMissed: mistakes?.length !== 0,
      seconds: 2,
    },
  ];
  return all.filter((stop) => !!stop);
}

function describeValidation({ mistakes = [], lines }: Facts): ComponentChildren {
  if (mistakes.length > 0)
    return (
      <>
        Validation finds <Name tone="bad">{formatCount(mistakes.length, 'mistake')}</Name>, so nothing is
        stored.
      </>
    );
  const unusual = lines.findLast(isUnusual);
  if (!unusual) return 'The missing fields are filled in, and validation finds no mistakes.';
  const [field, value] = unusual.text.trim().split(': ');
  return unusual.origin === 'sent' ? (
    <>
      The Pod already has <Name tone="reader">{field}</Name>, so it stays {value}.
    </>
  ) : (
    <>
      For this image, {field} defaults to <Name tone="reader">{value}</Name>. The Pod is valid.
    </>
  );
}

function describeReservation({ requests, node }: Facts): ComponentChildren {
  if (!node) return 'The Pod has no node, so nothing is reserved.';
  const { cpu, memory } = requests;
  const reserved = [cpu && formatCount(cpu.value, 'CPU'), memory?.text].filter(Boolean).join(' and ');
  return (
    <>
      The <Name tone="scheduler">scheduler</Name> reserves {reserved}
      {describeRequestOrigin(requests)}.
    </>
  );
}

/** Returns the end of the caption, which says who set the requests: defaulting, admission or the reader. */
function describeRequestOrigin(requests: ResourceAmounts): string {
  const [copied, other] = [...withOrigin(requests, 'copied'), ...withOrigin(requests, 'copied later')];
  if (copied) return `, because the API server copied your ${other ? 'limits' : `${names[copied]} limit`}`;
  if (withOrigin(requests, 'admission').length > 0) return ', as admission requested';
  return ', as you requested';
}
