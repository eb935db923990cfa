/** Step 24's stops: how the rules get to the client's node, and what they do to a request. */
import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, failedRequestCount, podsReached } from './facts.ts';

export function stops(facts: Facts): Stop[] {
  const { service, selector, askedFor, unknownName, node, backends, requests, port } = facts;
  const [first] = requests;
  const isLost = unknownName !== undefined;
  const ready = backends.filter(({ isReady }) => isReady).length;
  const lookup: Stop = {
    name: 'DNS',
    caption: isLost ? (
      <>
        <Name tone="bad">CoreDNS finds no address</Name> for {unknownName}.
      </>
    ) : (
      <>
        The client looks up <Name tone="server">the Service’s address</Name>.
      </>
    ),
    shows: unknownName,
    seconds: 2,
  };
  const setUp: Stop[] = [
    {
      name: 'Service',
      caption:
        first || isLost
          ? `No machine has the address of the Service ${service}.`
          : `No client has used ${service} yet.`,
    },
    {
      name: 'List',
      caption:
        backends.length > 0
          ? `A controller lists its Pods: ${ready} of ${backends.length} are ready.`
          : `No Pod matches the selector ${selector}.`,
      shows: backends,
      seconds: 1.3,
    },
    {
      name: 'Rules',
      caption: (
        <>
          <Name tone="runtime">kube-proxy</Name> turns the list into rules on {node}.
        </>
      ),
      seconds: 1.5,
    },
  ];
  const later: Stop[] = [
    {
      name: 'Rewrite',
      caption: describeRewrite(facts),
      shows: [port, first?.address],
      seconds: 2.2,
      isMissed: !first,
    },
    { name: 'Deliver', caption: describeDelivery(facts), shows: first, seconds: 1.3, isMissed: !first },
  ];
  if (requests.length > 1)
    later.push({ name: 'Repeat', caption: describeAllRequests(facts), shows: requests, seconds: 3 });
  return [
    ...setUp,
    ...(askedFor || isLost ? [lookup] : []),
    ...later.map((stop) => (isLost ? { ...stop, isMissed: true } : stop)),
  ];
}

function describeRewrite({ hasRule, port, requests: [first] }: Facts): ComponentChildren {
  if (!hasRule) return `No rule matches port ${port}, so the address stays.`;
  if (!first?.address) return 'The rules have no Pod to pick.';
  return (
    <>
      Linux swaps in <Name tone="runtime">a random Pod’s address</Name>.
    </>
  );
}

function describeDelivery({ hasRule, port, areDropped, requests: [first] }: Facts): string {
  if (!hasRule) return `No rule matches port ${port}, so nothing answers.`;
  if (!first?.address) return 'With no Pod to pick, the client’s own node refuses.';
  if (areDropped) return 'The rules pick a Pod, but the connection is dropped.';
  return first.isAnswered
    ? 'The request reaches that Pod, which answers.'
    : 'That Pod doesn’t answer, so the request fails.';
}

function describeAllRequests(facts: Facts): ComponentChildren {
  const { requests, total, hasEarlier, areDropped } = facts;
  const [failed, pods] = [failedRequestCount(facts), podsReached(facts)];
  if (areDropped || !requests[0]?.address) return describeDelivery(facts);
  if (failed === 0)
    return (
      <>
        <Name tone="good">
          {pods === 1 ? 'One Pod answers' : `${pods} Pods share`} the {hasEarlier && 'last '}
          {total.sent} requests.
        </Name>{' '}
        Rules on the client’s node swap in {pods === 1 ? 'its address' : 'their addresses'}.
      </>
    );
  return (
    <>
      The rules pick Pods that don’t answer, so{' '}
      <Name tone="bad">
        {failed} of {hasEarlier && 'the last '}
        {total.sent} requests fail
      </Name>
      .
    </>
  );
}
