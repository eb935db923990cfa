/** Step 21's stops: one for each stage in which runc turns an ordinary process into a container. */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { shortImageName } from '../node/image-name.ts';
import { ALL_CAPABILITIES, describeDifferences, formatLimits, formatMemoryLimit } from './differences.ts';
import { type Facts, NOT_FOUND, type RuncStage, stages } from './facts.ts';

export const stopNames: Readonly<Record<RuncStage, string>> = {
  cgroup: 'cgroup',
  namespaces: 'Namespaces',
  root: 'Files',
  privileges: 'Privileges',
  search: 'Search',
  wait: 'Wait',
  execve: 'Start',
};

/** Returns the last part of a path, such as `nginx` for `/usr/sbin/nginx`. */
export const baseName = (program: string): string => program.slice(program.lastIndexOf('/') + 1);

/**
 * Returns the process's label. An entrypoint script only starts the real program, so it gets the image's
 * name, unless it didn't find that program.
 */
export function programNameOf({ program, image, exitCode }: Facts): string {
  if (!program.includes('entrypoint')) return baseName(program);
  return exitCode === NOT_FOUND ? 'script' : shortImageName(image);
}

export function stops(facts: Facts): Stop[] {
  const { done, failure, program, exitCode, joined, created, image, capabilities } = facts;
  const limits = formatLimits(facts).join(' and ');
  const [difference = 'The four changes stay.'] = describeDifferences(facts);
  const name = <code>{baseName(program)}</code>;
  const shared = facts.backdrop.trays + Number(joined.includes('user'));
  const stageStops: Record<RuncStage, [caption: ComponentChildren, shows: unknown]> = {
    cgroup: [
      limits
        ? `A cgroup limits the process to ${limits}.`
        : 'A cgroup can limit the process’s memory and CPU.',
      limits,
    ],
    namespaces: [
      `It joins the Pod’s ${formatCount(shared, 'namespace')}, and gets others of its own.`,
      [joined, created],
    ],
    root: ['Now it sees the image’s files instead of the node’s.', image],
    privileges: [
      facts.uid === 0
        ? describePrivileges(capabilities)
        : `It becomes user ${facts.uid}, who has none of root’s privileges.`,
      [capabilities, facts.uid],
    ],
    search: [<>It looks for {name} in the container’s files, and finds it.</>, program],
    wait: ['runc create exits, and the process waits.', undefined],
    execve: [
      facts.isOutOfMemory ? (
        describeOutOfMemory(facts)
      ) : exitCode === undefined ? (
        `runc start lets the same process become ${programNameOf(facts)}. ${difference}`
      ) : (
        <>
          runc create found {name}
          {facts.foundIn && ` in ${facts.foundIn}`}, so it starts.{' '}
          {facts.isKilled
            ? 'Then the kubelet kills it.'
            : `It exits with ${exitCode}${exitCode === NOT_FOUND ? ', for “not found”' : ''}.`}
        </>
      ),
      exitCode,
    ],
  };
  if (failure)
    stageStops[failure.stage] = [
      failure.stage === 'search' ? (
        <>It looks for {name} in the container’s files.</>
      ) : (
        'runc gets no further with this process.'
      ),
      failure,
    ];
  return [
    { name: 'Process', caption: 'runc create starts an ordinary process.' },
    ...stages.map((stage) => ({
      name: stopNames[stage],
      caption: stageStops[stage][0],
      shows: stageStops[stage][1],
      isMissed: !done.includes(stage) && stage !== failure?.stage,
      seconds: stage === 'search' ? 2.6 : stage === 'namespaces' ? 1.6 : 1.1,
    })),
    ...(failure ? [{ name: 'Error', caption: describeError(facts), seconds: 1.6 }] : []),
  ].filter((stop) => !('isMissed' in stop && stop.isMissed && failure));
}

function describeOutOfMemory(facts: Facts): ComponentChildren {
  return (
    <>
      {programNameOf(facts)} needs more than {formatMemoryLimit(facts) ?? 'the node has'}.{' '}
      <Name tone="bad">Linux kills it</Name>, so it exits with {facts.exitCode}.
    </>
  );
}

function describePrivileges(kept: number): string {
  if (kept >= ALL_CAPABILITIES) return 'It keeps all of root’s privileges.';
  return `It gives up ${kept === 0 ? 'all' : kept < ALL_CAPABILITIES / 2 ? 'most' : 'some'} of root’s privileges.`;
}

function describeError({ failure, folders, program }: Facts): ComponentChildren {
  const create = <Name tone="bad">runc create</Name>;
  if (failure?.stage !== 'search') return <>{create} fails, so the process ends.</>;
  if (/permission denied|is a directory/.test(failure.message))
    return (
      <>
        {create} finds <code>{program}</code>, but it isn’t executable.
      </>
    );
  return (
    <>
      {create} searches {folders.length > 0 && '$PATH '}for your program, and finds no{' '}
      <code>{baseName(program)}</code> to run.
    </>
  );
}
