/**
 * The binding picture's stops (keyframes): each scheduling decision, each Binding that's stored or fails, and
 * the Pod's delivery to its node.
 */

import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { formatCaptionTime, Name } from '../../kit/text.tsx';
import {
  type Attempt,
  type Facts,
  isRetry,
  lacksCpu,
  type Milestone,
  milestonesOf,
  rivalOf,
} from './facts.ts';

const formatMillis = (millis: number): string => formatCaptionTime(Math.round(millis) * 1000);

export function stops(facts: Facts): Stop[] {
  const [first] = facts.attempts;
  const rival = rivalOf(facts);
  const moments = milestonesOf(facts);
  return [
    {
      name: 'Choose',
      caption:
        rival && rival.created <= first.created + 1
          ? `${first.pod} and ${rival.pod} both need a node.`
          : `The scheduler picks ${facts.node} for ${first.pod}. Nothing else knows that yet.`,
    },
    ...moments.map((moment, index) => {
      const { kind, at, attempt } = moment;
      const earlier = moments.slice(0, index).filter((other) => other.kind === kind).length;
      return {
        name: earlier > 0 ? `${kind} ${earlier + 1}` : kind,
        caption: captionOf(moment, facts),
        shows: [attempt.pod, attempt.node, Math.round(at)],
        seconds: 1.7,
      };
    }),
    ...(endsOnNode(facts) ? [{ name: 'Node', caption: describeArrival(first), seconds: 2 }] : []),
  ];
}

/**
 * Whether the Pod's delivery to its node gets a final stop. With several attempts, delivery is part of each
 * Store stop instead.
 */
export const endsOnNode = ({ attempts }: Facts): boolean =>
  attempts.length === 1 && attempts[0].isDelivered === true;

const describeArrival = ({ pod, node, storedNode }: Attempt): ComponentChildren => (
  <>
    <Name tone="kubelet">{storedNode}’s kubelet</Name> gets {pod} from the{' '}
    <Name tone="server">API server</Name>
    {storedNode === node ? ', through its watch.' : `, although the scheduler chose ${node}.`}
  </>
);

function captionOf({ kind, at, attempt }: Milestone, facts: Facts): ComponentChildren {
  const { node, attempts } = facts;
  const { pod, decided, stored, forgotten, storedNode } = attempt;
  const list = <Name tone="scheduler">list</Name>;
  const etcd = <Name tone="server">etcd</Name>;
  if (kind === 'Undo')
    return (
      <>
        The binding fails, so {pod} comes off the {list}.
      </>
    );
  if (kind === 'Store' && attempt.isNodeMissing)
    return (
      <>
        {etcd} has {pod} on {storedNode}, but <Name tone="bad">there’s no such node</Name>, so no kubelet
        starts it.
      </>
    );
  if (kind === 'Store' && storedNode !== attempt.node)
    return (
      <>
        {etcd} has {pod} on {storedNode} instead.
      </>
    );
  if (kind === 'Store' && attempts.length === 1)
    return (
      <>
        The binding puts <code>nodeName: {storedNode}</code> into the Pod in {etcd}.
      </>
    );
  if (kind === 'Store')
    return (
      <>
        The scheduler’s {list} counted {pod} {formatMillis(at - decided)} before {etcd}.
      </>
    );
  if (kind === 'Refuse') {
    if (attempt.nominated)
      return `${pod} doesn’t fit, so the scheduler preempts what has a lower priority on ${attempt.nominated}.`;
    if (!lacksCpu(attempt)) return `The scheduler finds no node for ${pod}.`;
    const inEtcd = attempts.filter((other) => other.storedNode === node && (other.stored ?? 0) <= at);
    const needed = [attempt, ...inEtcd].reduce((sum, each) => sum + each.cpuMillis, facts.takenMillis);
    return needed <= facts.cpuMillis ? (
      <>
        {pod} doesn’t fit on {node}, although {etcd} still shows room.
      </>
    ) : (
      <>
        {pod} doesn’t fit, because the {list} has too little CPU left.
      </>
    );
  }
  if (attempt.node !== node) return `The scheduler picks ${attempt.node} for ${pod}.`;
  if (stored === undefined && forgotten === undefined)
    return (
      <>
        {pod} isn’t bound yet, but stays on the {list}.
      </>
    );
  if (isRetry(attempt, facts)) return `${pod} gets the node on its next try.`;
  return (
    <>
      The scheduler puts {pod} on its own {list} right away.
    </>
  );
}
