/** Step 29's stops: each command, the log file, the first call to the kubelet, what an exec does to the log, and any later change. */
import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { buildBeats, type CommandBeat, formatLineCount, isLeadIn, logGrowthOf } from './beats.ts';
import type { CommandFailure, CommandTrip, Facts } from './facts.ts';
import type { Situation } from './situation.ts';

export function stops(facts: Facts): Stop[] {
  const { later } = facts;
  const beats = buildBeats(facts);
  return [
    { name: 'Pod', caption: describeStart(facts), shows: facts.start },
    ...beats.map((beat, index) => ({
      name: beat.name,
      caption: describeBeat(beat, beats[index - 1], facts),
      shows: isLeadIn(beat) ? beat.situation : beat.trip,
      seconds: beat.name === 'Logs' || beat.name === 'Exec' ? 2.8 : 1.8,
    })),
    ...(later
      ? [
          {
            name: 'Later',
            caption: `Later, ${new Intl.ListFormat('en').format(later.changes)}.`,
            shows: later,
          },
        ]
      : []),
  ];
}

function describeStart({ pod, start }: Facts): string {
  const { nodeName, node, process } = start;
  if (!start.hasServer) return 'The API server has stopped.';
  if (!start.hasEtcd) return 'etcd is down, so the API server can’t read the Pod.';
  if (start.pod === 'none') return `There’s no Pod called ${pod}.`;
  if (start.pod === 'gone') return `The Pod ${pod} has been deleted.`;
  if (!nodeName) return `The Pod ${pod} doesn’t have a node.`;
  if (node !== 'up') return `${nodeName} has lost its ${node === 'off' ? 'power' : 'network'}.`;
  if (!start.hasKubelet) return `The kubelet on ${nodeName} has stopped.`;
  if (!start.hasRuntime) return `containerd on ${nodeName} has stopped.`;
  return process === 'running'
    ? `${pod} runs on ${nodeName}, and kubectl only talks to the API server.`
    : `The container ${start.container} isn’t running on ${nodeName}.`;
}

/**
 * Returns the log file's name, with its folder if the Pod has several containers, since each has a `0.log`.
 */
const formatLogFileName = ({ container, hasOtherContainers, fileName }: Situation): string =>
  hasOtherContainers ? `${container}/${fileName}` : fileName;

function describeKubeletCall({ verb }: CommandTrip, { trips }: Facts): ComponentChildren {
  const isAlsoForLogs = verb !== 'logs' && trips.some((trip) => trip.verb === 'logs' && trip.isConnected);
  return (
    <>
      For{' '}
      {isAlsoForLogs && (
        <>
          <code>logs</code> and{' '}
        </>
      )}
      <code>{verb}</code>, the API server <Name tone="server">calls the kubelet</Name> on port 10250.
    </>
  );
}

function describeBeat(
  { name, trip }: CommandBeat,
  previous: CommandBeat | undefined,
  facts: Facts,
): ComponentChildren {
  const { failure, program, before, after } = trip;
  if (name === 'File')
    return (
      <>
        containerd has saved what {before.program} printed in{' '}
        <Name tone="runtime">{formatLogFileName(before)}</Name>, a file on {before.nodeName}.
      </>
    );
  if (name === 'Call') return describeKubeletCall(trip, facts);
  if (failure) return describeFailure(failure, trip);
  switch (name) {
    case 'Get':
      return (
        <>
          The API server answers <code>get</code> from <Name tone="server">etcd</Name>, without asking the
          node.
        </>
      );
    case 'Exec':
      return (
        <>
          runc starts <Name tone="kubectl">{program}</Name> in the container{describeExecResult(trip)}.
        </>
      );
    case 'Write':
      return logGrowthOf(trip) > 0
        ? `Meanwhile, containerd adds ${formatLineCount(logGrowthOf(trip))} of the container’s output to ${formatLogFileName(after)}.`
        : `${formatLogFileName(after)} doesn’t grow while ${program} runs.`;
    case 'Attach':
      return 'containerd connects kubectl to the container’s main process.';
    case 'Forward':
      return 'The kubelet asks containerd for a tunnel into the Pod’s network.';
    case 'Logs':
      return describeLogRead(trip, previous);
  }
}

function describeExecResult({ exitCode, printed }: CommandTrip): string {
  if (exitCode) return `, and it exits with code ${exitCode}`;
  return printed && ', and its output goes back to kubectl';
}

function describeLogRead(
  { after, log, files, sent, isStream }: CommandTrip,
  previous: CommandBeat | undefined,
): ComponentChildren {
  const file = <Name tone="runtime">{formatLogFileName(after)}</Name>;
  if (files > 1)
    return (
      <>
        The kubelet {isStream ? 'follows' : 'reads'} {files} files, one for each container. The picture shows{' '}
        {file}.
      </>
    );
  if (isStream)
    return (
      <>
        The kubelet sends back {formatLineCount(sent)}, and keeps {file} open to send any new ones.
      </>
    );
  if (log?.lines === 0)
    return (
      <>
        The kubelet reads {file} on {after.nodeName}, but that file is empty.
      </>
    );
  if (
    previous?.name === 'Write' &&
    previous.situation.id === after.id &&
    previous.trip.log?.lines === log?.lines &&
    logGrowthOf(previous.trip) === 0
  )
    return (
      <>
        The kubelet sends back {formatLineCount(sent)} of {file}. Running {previous.trip.program} added
        nothing to that file.
      </>
    );
  return (
    <>
      The API server calls the kubelet, which reads {file} and sends back {formatLineCount(sent)}.
    </>
  );
}

function describeFailure(
  failure: CommandFailure,
  { verb, after: { file, nodeName }, waitedSeconds }: CommandTrip,
): ComponentChildren {
  const command = <code>{verb}</code>;
  switch (failure) {
    case 'in kubectl':
      return <>kubectl gives up on {command} before there’s any call to the node.</>;
    case 'no server':
      return <>The API server is down, so {command} fails.</>;
    case 'no etcd':
      return <>etcd is down, so the API server can’t look up the Pod, and {command} fails.</>;
    case 'rejected':
      return <>The API server answers {command} with an error, and doesn’t call the node.</>;
    case 'not found':
      if (verb !== 'logs' || file === 'none')
        return <>etcd has no such Pod, so {command} fails without a call to the node.</>;
      if (file === 'gone') return `The Pod is gone from etcd, and its log file is gone from ${nodeName}.`;
      return (
        <>
          The Pod is gone, so {command} fails, although its file is still on {nodeName}.
        </>
      );
    case 'no node':
      return <>The Pod has no node, so there’s no kubelet to call for {command}.</>;
    case 'timed out':
      return (
        <>
          {nodeName} doesn’t answer the API server, so {command} times out after {`${waitedSeconds}\u00a0s`}.
        </>
      );
    case 'refused':
      return (
        <>
          No kubelet listens on port 10250, so {command} is refused.
          {verb === 'logs' && file === 'there' && ' The file is still there.'}
        </>
      );
    case 'in kubelet':
      return <>The kubelet takes the call for {command}, but answers with an error.</>;
    case 'no runtime':
      if (verb === 'logs') return 'containerd is stopped, so the kubelet can’t ask it where the log file is.';
      return <>The kubelet needs containerd for {command}, and containerd is stopped.</>;
    case 'not started':
      return 'The call reaches containerd, but the command can’t start in the container.';
    case 'no file':
      return 'The kubelet takes the call, but the log file that it needs is gone.';
    case 'broken':
      return <>The call for {command} gets through, but its connection breaks later.</>;
  }
}
