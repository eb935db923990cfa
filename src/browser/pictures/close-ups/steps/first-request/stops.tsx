/** Step 24's stops: how kube-proxy's rules get to the client's node, and what they do to a request. */
import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, failedRequestCount, podsReached } from './facts.ts';

export function stops(facts: Facts): Stop[] {
  const { askedFor, unknownName, backends, requests, port } = facts;
  const [first] = requests;
  const isLost = unknownName !== undefined;
  const lookup: Stop = {
    name: 'DNS',
    caption: isLost ? (
      <>
        <Name tone="bad">CoreDNS finds no address</Name> for {unknownName}.
      </>
    ) : (
      <>
        CoreDNS gives the client <Name tone="server">the Service’s address</Name>.
      </>
    ),
    shows: unknownName,
    seconds: 2,
  };
  const setUp: Stop[] = [
    { name: 'Service', caption: describeService(facts) },
    { name: 'List', caption: describeList(facts), shows: backends, seconds: 1.3 },
    { name: 'Rules', caption: describeRules(facts), shows: facts.rules, seconds: 1.5 },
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
    ...((askedFor && first) || isLost ? [lookup] : []),
    ...later.map((stop) => (isLost ? { ...stop, isMissed: true } : stop)),
  ];
}

function describeService({ service, requests, unknownName, hasEarlier, hasOtherTraffic }: Facts): string {
  return requests.length > 0 || unknownName || hasEarlier || hasOtherTraffic
    ? `No machine has the address of the Service ${service}.`
    : `No client has used ${service} yet.`;
}

function describeList({ backends, unselected, selector, hasSelectedPods, ignoresReadiness }: Facts): string {
  const ready = backends.filter(({ isReady }) => isReady).length;
  if (!selector) return 'The Service has no selector, so no controller looks for its Pods.';
  if (backends.length > 0 && ignoresReadiness)
    return 'A controller lists the Service’s Pods as ready, whatever their probes say.';
  if (backends.length > 0 && ready === backends.length && unselected.length === 1)
    return `${unselected[0]?.name} is running, but doesn’t match ${selector}, so it isn’t on the list.`;
  if (backends.length > 0)
    return `A controller lists the Service’s Pods: ${ready} of ${backends.length} are ready.`;
  return hasSelectedPods
    ? `Pods match the selector ${selector}, but none of them is on the list.`
    : `No Pod matches the selector ${selector}.`;
}

function describeRules({
  rules,
  node,
  backends,
  requests,
  hasEarlier,
  hasOtherTraffic,
}: Facts): ComponentChildren {
  const proxy = <Name tone="runtime">kube-proxy</Name>;
  if (!rules)
    return (
      <>
        {proxy} hasn’t written any rules for this Service on {node}.
      </>
    );
  if (requests.length === 0 && hasEarlier)
    return 'The rules changed after the last request, so the picture can’t show the requests.';
  if (requests.length === 0 && hasOtherTraffic)
    return 'The picture can’t show requests to a node port or an external address.';
  if (rules.action === 'drop')
    return (
      <>
        No ready Pod is on {node}, so {proxy} writes a rule that drops requests.
      </>
    );
  if (rules.isLocal)
    return (
      <>
        The traffic policy is Local, so {proxy} only uses the Pods on {node}.
      </>
    );
  if (rules.endpointCount > backends.filter(({ isInRules }) => isInRules).length)
    return `The rules on ${node} still have an old address, which the picture can’t show.`;
  if (backends.some(({ isReady, isInRules }) => isReady && !isInRules))
    return (
      <>
        The rules that {proxy} wrote on {node} don’t include every ready Pod.
      </>
    );
  return (
    <>
      {proxy} turns the list into rules on {node}.
    </>
  );
}

/** Says why no rule matches the requests, as the start of a sentence. */
function describeMismatch({ rules, node, port, servicePort }: Facts): string {
  if (!rules) return `${node} has no rules for this Service`;
  return port === servicePort && rules.protocol !== 'TCP'
    ? `The rules are for ${rules.protocol} and the request uses TCP`
    : `No rule matches port ${port}`;
}

function describeRewrite(facts: Facts): ComponentChildren {
  const [first] = facts.requests;
  if (!facts.hasRule) return `${describeMismatch(facts)}, so the address stays.`;
  if (!first?.address) return 'The rules have no Pod to pick.';
  return (
    <>
      Linux swaps in <Name tone="runtime">a random Pod’s address</Name>.
    </>
  );
}

function describeDelivery(facts: Facts): string {
  const { hasRule, rules, node, areDropped } = facts;
  const [first] = facts.requests;
  if (!hasRule) return `${describeMismatch(facts)}, so nothing answers.`;
  if (rules?.action === 'drop')
    return `No ready Pod is local to ${node}, so its rule drops each request, which times out.`;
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
        {describeChoice(facts)}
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

function describeChoice({ rules, node, backends, distribution, total: { pods } }: Facts): string {
  if (rules?.isSticky && pods === 1) return 'Session affinity keeps the client with its first Pod.';
  if (rules?.isLocal) return `The traffic policy only allows Pods on ${node}.`;
  if (distribution && backends.some(({ isReady, isInRules }) => isReady && !isInRules))
    return `With ${distribution}, the rules only use nearby Pods.`;
  return `Rules on the client’s node swap in ${pods === 1 ? 'its address' : 'their addresses'}.`;
}
