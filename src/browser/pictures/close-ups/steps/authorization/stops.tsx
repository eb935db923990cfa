/** The authorization picture's stops (keyframes): the run's requests in order, ending with the main one. */
import type { ComponentChildren } from 'preact';
import type { Tone } from '../../../shapes/tone.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import type { ClosestRole } from './closest-role.ts';
import { type AccessCheck, consultedAuthorizers, deciderOf, type Facts } from './facts.ts';

export function toneOf({ user, node }: AccessCheck): Tone {
  if (node !== undefined) return 'kubelet';
  return /^system:(kube-|serviceaccount:kube-system:)/.test(user) ? 'scheduler' : 'kubectl';
}

export const shortName = ({ user, node }: AccessCheck): string =>
  node ?? user.replace(/^system:(.*:)?|^kubernetes-/, '');

const Who = ({ of: question }: { of: AccessCheck }): ComponentChildren => (
  <Name tone={toneOf(question)}>{shortName(question)}</Name>
);

/** Whether the authorizers allowed a request that failed anyway. */
export const isRejectedLater = (check: AccessCheck | undefined): boolean =>
  check?.isAllowed === true && !check.hasSucceeded;

export function stops(facts: Facts): Stop[] {
  const { asked, create, kubelet } = facts;
  const shut = consultedAuthorizers(asked);
  const last = shut.pop()?.authorizer;
  const all: (Stop | false | undefined)[] = [
    { name: 'Start', caption: 'Authorizers are asked in turn. One has to say yes.' },
    create && {
      name: 'Pod',
      caption: (
        <>
          {!create.isAllowed && 'The Pod is refused. '}
          {describeDecision(create)}
          {isRejectedLater(create) && ' But a later check rejects the Pod.'}
        </>
      ),
      shows: create,
      seconds: 3,
    },
    kubelet && { name: 'Kubelet', caption: describeDecision(kubelet), shows: kubelet, seconds: 2.6 },
    kubelet?.hasSucceeded && {
      name: 'Secret',
      caption: 'The kubelet hands the Secret to the Pod.',
      seconds: 1.8,
    },
    {
      name: 'Ask',
      caption: (
        <>
          May <Who of={asked} /> {asked.verb} {asked.resource}?
        </>
      ),
      shows: [asked.user, asked.verb, asked.resource],
    },
    shut.length > 0 && {
      name: 'Doors',
      caption: `${shut.length === 1 ? 'The first door has' : `The first ${shut.length} doors have`} no opinion, so it’s up to ${last}.`,
      shows: [shut.length, last],
      seconds: 0.9 * shut.length,
    },
    { name: 'Answer', caption: describeAnswer(facts), shows: asked, seconds: asked.bound ? 3.6 : 2 },
  ];
  // End on a Pod that wasn't stored, or the next request's ticks would suggest that all went well.
  return all
    .filter((stop) => !!stop)
    .map((stop, index) => ({ ...stop, isMissed: index > 1 && isRejectedLater(create) }));
}

/** Returns the last caption: the decision on the main request, and whether a kubelet has read the Secret. */
function describeAnswer({ asked, create, kubelet }: Facts): ComponentChildren {
  if (kubelet?.hasSucceeded && !asked.isAllowed && asked.resource === 'secrets')
    return (
      <>
        The API server refuses <Who of={asked} />. <Who of={kubelet} />
        ’s kubelet read the Secret with its own permissions.
      </>
    );
  if (kubelet?.hasSucceeded && create && !asked.isAllowed && deciderOf(asked)?.decision !== 'Error')
    return (
      <>
        <Who of={create} />
        ’s Pod has the Secret. The 403 is for <Who of={asked} />
        ’s request to {asked.verb} {asked.resource}.
      </>
    );
  return (
    <>
      {kubelet?.hasSucceeded && create && (
        <>
          <Who of={create} />
          ’s Pod has the Secret.{' '}
        </>
      )}
      {asked.closest && !asked.bound?.namespace && (
        <>
          The API server refuses <Who of={asked} />.{' '}
        </>
      )}
      {asked.isAllowed &&
        asked.bound &&
        !asked.bound.namespace &&
        !kubelet &&
        create?.isAllowed !== false &&
        'All three words match. '}
      {describeDecision(asked)}
      {asked.isAllowed &&
        asked.resource === 'secrets' &&
        create?.isAllowed === false &&
        ' But there’s no Pod to get it.'}
    </>
  );
}

function describeDecision(question: AccessCheck): ComponentChildren {
  const { node, verb, resource, namespace, object, role, closest, bound } = question;
  const { authorizer, decision } = deciderOf(question) ?? {};
  const who = <Who of={question} />;
  const isKubeletsSecret = node !== undefined && resource === 'secrets';
  if (bound?.namespace && (role || !bound.namespace.match))
    return (
      <>
        The role “{bound.role}” lets {who} {verb} {object} in <Name tone="good">{bound.namespace.words}</Name>
        {!role && (
          <>
            , but not in <Name tone="bad">{namespace}</Name>
          </>
        )}
        .
      </>
    );
  if (closest) return isKubeletsSecret ? <>No Pod on {who} uses this Secret.</> : describeMismatch(closest);
  if (decision === 'Error') return `${authorizer} fails, so the request ends with an error.`;
  if (decision === 'Deny') return `${authorizer} says no, so no other authorizer is asked.`;
  if (authorizer === 'SystemMasters') return 'Members of system:masters may do anything.';
  if (authorizer === 'Node' && isKubeletsSecret) return <>{who} runs the Pod, so it may read the Secret.</>;
  return (
    <>
      {role ? 'A role' : authorizer} lets {who} {verb} {resource}.
    </>
  );
}

function describeMismatch(closest: ClosestRole): string {
  if (closest.flaw === 'no binding') return 'No binding gives this user a role here.';
  if (closest.flaw === 'no role') return `The role ${closest.role} doesn’t exist.`;
  if (closest.flaw === 'other subject') return `The binding is for someone else: ${closest.subject}.`;
  const { role, rules, verbs, resources } = closest;
  return rules === 1
    ? `The role only allows “${verbs.words.join(', ')} ${resources.words.join(', ')}.”`
    : `The role ${role} doesn’t allow this.`;
}
