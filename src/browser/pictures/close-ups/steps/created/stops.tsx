/**
 * The "201 Created" picture's stops (keyframes): the Pod is stored, kubectl gets its answer, and then the
 * scheduler and the kubelet react.
 */
import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { formatCaptionTime, Name } from '../../kit/text.tsx';
import type { Facts } from './facts.ts';

const scheduler = <Name tone="scheduler">scheduler</Name>;
const kubelet = <Name tone="kubelet">kubelet</Name>;

export function stops(facts: Facts): Stop[] {
  const { client, done, stored, bound, reported, startedAt, isSchedulerStopped, isKubeletStopped } = facts;
  const who = <Name tone="kubectl">{client}</Name>;
  const all: Stop[] = [
    { name: 'Start', caption: <>Back at the start, {who} has a Pod to send.</> },
    {
      name: 'Record',
      caption: stored
        ? 'The API server stores a record in etcd. Nothing is running.'
        : 'A dry run doesn’t store anything.',
      shows: stored && [stored.image, stored.node],
      seconds: 1.8,
    },
    {
      name: 'Answer',
      caption: stored ? (
        <>
          {who} is done as soon as the Pod is stored{facts.hasWarning && ', and gets a warning'}.
        </>
      ) : (
        <>{who} gets “created”, but nothing is stored.</>
      ),
      shows: done.words,
      seconds: 1.2,
    },
    {
      name: 'Scheduler',
      caption: schedulerCaption(facts),
      shows: [bound?.node, isSchedulerStopped],
      isMissed: !stored,
      seconds: 2.8,
    },
    {
      name: 'Kubelet',
      caption: kubeletCaption(facts),
      shows: [startedAt !== undefined, isKubeletStopped],
      isMissed: !stored,
      seconds: 1.8,
    },
    {
      name: 'Status',
      caption: statusCaption(facts),
      shows: [reported?.reason, facts.exitCode],
      isMissed: !reported,
      seconds: 1.6,
    },
    ...(facts.isDeleted
      ? [{ name: 'Deleted', caption: 'Later, the Pod is deleted, and its record is gone.' }]
      : []),
  ];
  return facts.isDeleted ? all.filter(({ isMissed }) => !isMissed) : all;
}

function statusCaption({ pod, client, reported, exitCode }: Facts): ComponentChildren {
  const status = reported?.reason ?? reported?.phase;
  if (exitCode === undefined && reported?.isReady)
    return (
      <>
        The {kubelet} reports that {pod} is Ready. Now a script can go ahead.
      </>
    );
  if (exitCode === undefined)
    return (
      <>
        <Name tone="kubectl">{client}</Name> only created a record. Now the {kubelet} writes {status} into it.
      </>
    );
  return status === 'Running' ? (
    <>
      {pod} has exited with code {exitCode}. The record says Running until the {kubelet}’s next report.
    </>
  ) : (
    <>
      {pod} has exited with code {exitCode}. The {kubelet} writes {status} into the record.
    </>
  );
}

function schedulerCaption({ stored, bound, foundNoNode, isSchedulerStopped }: Facts): ComponentChildren {
  if (bound)
    return (
      <>
        Meanwhile, the {scheduler} fills in {bound.node}.
      </>
    );
  if (isSchedulerStopped) return <>The {scheduler} is stopped, so it writes nothing.</>;
  if (foundNoNode) return <>The {scheduler} gets a copy, but finds no node.</>;
  return (
    <>
      The {scheduler} {stored?.node ? 'has nothing to do' : 'hasn’t picked a node'}.
    </>
  );
}

function kubeletCaption({
  pod,
  stored,
  bound,
  reported,
  startedAt,
  isKubeletStopped,
  isNodeUnknown,
}: Facts): ComponentChildren {
  if (startedAt !== undefined)
    return (
      <>
        The {kubelet} starts {pod} after {formatCaptionTime(startedAt)}.
      </>
    );
  if (!(bound ?? stored)?.node)
    return <>Without a node, no {kubelet} gets a copy. There’s only the record.</>;
  if (isNodeUnknown)
    return (
      <>
        There’s no node called {stored?.node}, so no {kubelet} gets a copy.
      </>
    );
  if (isKubeletStopped) return <>The {kubelet} is stopped, so there’s only the record.</>;
  return (
    <>
      The {kubelet} gets a copy, but {reported ? 'hasn’t started' : 'hasn’t acted on'} {pod}.
    </>
  );
}
