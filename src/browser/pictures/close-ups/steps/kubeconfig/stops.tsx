/** Step 2's stops: kubectl loads its kubeconfig, looks up the context and cluster, and calls the server. */
import type { ComponentChildren } from 'preact';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { type Facts, isUnsimulated, serverNameOf } from './facts.ts';

export function stops(facts: Facts): Stop[] {
  const { files, fileCount, context, hasContextFlag, cluster, host } = facts;
  const source = files.find((file) => file.cluster?.use === 'used');
  const isShared = files.some((file) => file.cluster?.use === 'ignored' && file.cluster.name === cluster);
  const isContextMissing = host === '';
  const lacking = fileCount === 2 ? 'Neither file has a context' : 'Your kubeconfig has no context';
  return [
    {
      name: 'Files',
      caption:
        fileCount > 1
          ? `KUBECONFIG lists ${fileCount} files, in order.`
          : 'kubectl looks for your kubeconfig.',
      shows: files.map(({ path, position }) => [path, position]),
    },
    {
      name: 'Context',
      caption: isContextMissing ? (
        `${lacking} called ${context}, so kubectl stops.`
      ) : context ? (
        <>
          {hasContextFlag ? 'Your flag' : 'current-context'} picks <Name tone="kubectl">{context}</Name>.
        </>
      ) : (
        'There’s no current context.'
      ),
      shows: [context, hasContextFlag, isContextMissing],
      seconds: 1.6,
    },
    {
      name: 'Cluster',
      caption: facts.lacksCredentials
        ? 'kubectl finds the address, but no credentials, so it asks for a name, and stops.'
        : !source
          ? 'No context leads to a cluster.'
          : isShared
            ? `The first cluster called ${cluster} wins.`
            : `The context names the cluster ${cluster}, whose entry has the address.`,
      shows: files.map((file) => file.cluster),
      isMissed: isContextMissing,
      seconds: 1.4,
    },
    {
      name: 'Call',
      caption: describeCall(facts),
      shows: [host, facts.isRejected, facts.hasWrongCa],
      isMissed: isContextMissing || facts.lacksCredentials,
      seconds: 1.2,
    },
  ];
}

function describeCall(facts: Facts): ComponentChildren {
  const { files, context, host, isMisled, hasConnected, hasFailed } = facts;
  const source = files.find(({ cluster }) => cluster?.use === 'used' && cluster.host === host);
  const server = <Name tone={isMisled ? 'bad' : 'server'}>{(source && serverNameOf(source)) ?? host}</Name>;
  if (isMisled)
    return (
      <>
        You picked {context}, but kubectl called the {server} cluster. The first file’s entry wins.
      </>
    );
  const ca = source?.cluster?.ca;
  if (ca && facts.hasWrongCa)
    return (
      <>
        kubectl checks the server with <Name tone="bad">{ca}</Name> from {source.path}, and hangs up.
      </>
    );
  if (ca && hasConnected && !hasFailed)
    return (
      <>
        kubectl checks the server with <Name tone="good">{ca}</Name> from {source.path}, and connects.
      </>
    );
  if (facts.isRejected && facts.namespace)
    return (
      <>
        The {server} cluster rejects kubectl’s request for the namespace {facts.namespace}.
      </>
    );
  if (hasConnected)
    return (
      <>
        kubectl’s requests go to {files.length > 1 && <>the {server} cluster, at </>}
        {host}
        {facts.isRejected && ', which rejects the last one'}.
      </>
    );
  return hasFailed ? (
    <>
      {source ? `The context ${context} leads to ${host}. kubectl calls` : 'kubectl calls'} {server},{' '}
      {isUnsimulated(facts) ? 'which isn’t simulated' : 'but can’t connect'}.
    </>
  ) : (
    <>kubectl would call {server}.</>
  );
}
