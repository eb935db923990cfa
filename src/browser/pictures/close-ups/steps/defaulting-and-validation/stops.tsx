/** Step 8's stops: the blanks are filled, the Pod gets its class and is checked, and its requests are reserved. */
import type { ComponentChildren } from 'preact';
import { counted } from '../../../../base/words/count-words.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Amount, type Amounts, type Facts, isAtLimit, RESOURCES, type Resource } from './facts.ts';

const names: Readonly<Record<Resource, string>> = { cpu: 'CPU', memory: 'memory' };

const withOrigin = (amounts: Amounts, origin: Amount['origin']): Resource[] =>
  RESOURCES.filter((resource) => amounts[resource]?.origin === origin);

export function stops(facts: Facts): Stop[] {
  const { defaults, limits, requests, qosClass, mistakes, node } = facts;
  const copied = withOrigin(requests, 'copied');
  const isAdmitted = withOrigin(requests, 'admission').length + withOrigin(limits, 'admission').length > 0;
  const admission: Stop = {
    name: 'Admission',
    caption: mistakes
      ? 'Mutating admission sets requests or limits, too.'
      : 'Mutating admission rejects the Pod before validation.',
    shows: [limits, requests, !mistakes],
  };
  const sent: Stop = {
    name: 'Sent',
    caption: 'The Pod arrives with many fields left blank.',
    shows: [limits, withOrigin(requests, 'sent')],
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
  return [
    sent,
    {
      name: 'Defaults',
      caption: `The API server fills in ${counted(defaults.length, 'default')}.`,
      shows: defaults,
      seconds: 1.6,
    },
    { name: 'Copy', caption: copyCaption(copied), shows: copied, seconds: 1.4 },
    ...(isAdmitted || !mistakes ? [admission] : []),
    { name: 'Class', caption: classCaption(facts), shows: qosClass, isMissed: !mistakes },
    {
      name: 'Check',
      caption: checkCaption(mistakes?.length ?? 0),
      shows: mistakes,
      isMissed: !mistakes,
    },
    { name: 'Node', caption: nodeCaption(facts), shows: node, isMissed: mistakes?.length !== 0, seconds: 2 },
  ];
}

function copyCaption([first, second]: readonly Resource[]): string {
  if (!first) return 'There’s no limit to copy into a blank request.';
  return second
    ? 'Both limits are copied into the blank requests.'
    : `The ${names[first]} limit is copied into the blank request.`;
}

function classCaption(facts: Facts): string {
  if (facts.qosClass === 'Guaranteed') return 'Requests equal limits, so the QoS class is Guaranteed.';
  if (facts.qosClass === 'BestEffort') return 'Without requests or limits, the QoS class is BestEffort.';
  const odd = RESOURCES.find((resource) => !isAtLimit(facts, resource));
  if (!odd) return 'Another container makes the QoS class Burstable.';
  return facts.limits[odd]
    ? `The ${names[odd]} amounts differ, so the QoS class is Burstable.`
    : `There’s no ${names[odd]} limit, so the QoS class is Burstable.`;
}

const checkCaption = (mistakes: number): ComponentChildren =>
  mistakes === 0 ? (
    'Validation checks every field, and finds no mistakes.'
  ) : (
    <>
      Validation finds <Name tone="bad">{counted(mistakes, 'mistake')}</Name>, so nothing is stored.
    </>
  );

function nodeCaption({ requests, node }: Facts): ComponentChildren {
  if (!node) return 'The Pod has no node, so nothing is reserved.';
  const { cpu, memory } = requests;
  const reserved = [cpu && counted(cpu.value, 'CPU'), memory?.text].filter(Boolean).join(' and ');
  return (
    <>
      The <Name tone="scheduler">scheduler</Name> reserves {reserved || 'nothing'}
      {reasonFor(requests)}.
    </>
  );
}

/** Who asked for what's reserved. */
function reasonFor(requests: Amounts): string {
  const [copied, other] = withOrigin(requests, 'copied');
  if (copied) return `, because the API server copied your ${other ? 'limits' : `${names[copied]} limit`}`;
  if (withOrigin(requests, 'admission').length > 0) return ', as admission requested';
  return withOrigin(requests, 'sent').length > 0 ? ', as you requested' : ', because nothing is requested';
}
