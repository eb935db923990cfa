/** Computes how the containers and probes of the story's Pod look at one moment. */
import type { StoryContainer } from '../../../../explain/story/story.ts';
import { between, ease, pop, pulse } from '../../clock/motion.ts';
import { shifted } from '../../shapes/projection.ts';
import type { ProcessSpot } from '../floor-plan.ts';
import type { Plot } from '../layout.ts';
import type { ContainerState, WorldState } from '../state.ts';
import { arcBetween } from '../way.ts';
import { containerBeatKey, probesOf } from './beats.ts';
import type { Cast } from './cast.ts';
import type { Instant } from './timeline.ts';

/** Returns the index of a container's current run, and the progress of its start and exit, from 0 to 1. */
export function currentRunOf(
  { share }: Instant,
  container: StoryContainer,
): { run: number; started: number; exited: number; exitCode: number | undefined } {
  const starts = container.runs.map(({ startedAt }, run) =>
    share(containerBeatKey('start', container, run), startedAt),
  );
  const run = Math.max(
    0,
    starts.findLastIndex((started) => started > 0),
  );
  const { exitedAt, exitCode } = container.runs[run] ?? {};
  return {
    run,
    started: starts[run] ?? 0,
    exited: share(containerBeatKey('exit', container, run), exitedAt),
    exitCode,
  };
}

/** The fraction of the main container's first start animation at which runc execs the real program. */
export const EXEC_AT = 0.4;

/** Returns the progress of each stage of runc's container setup, from 0 to 1. */
export function setupProgressOf(
  { share }: Instant,
  container: StoryContainer,
): Record<'runc' | 'process' | 'cgroup' | 'walls' | 'files', number> {
  const done = share(containerBeatKey('create', container), container.runs[0]?.createdAt);
  const part = (index: number): number => between(done, index / 5, index / 5 + 0.12);
  return { runc: part(0), process: part(1), cgroup: part(2), walls: part(3), files: part(4) };
}

/** Returns a value that rises to 1 as the reader kills the main process, and falls to 0 as it restarts. */
const killProgressOf = ({ share }: Instant): number =>
  ease(between(share('kill'), 0, 0.4)) * (1 - ease(share('revive')));

/** Whether the main process is shown as dead, which lasts until halfway through its restart. */
export const isKilled = ({ share }: Instant): boolean => share('kill') > 0 && share('revive') <= 0.5;

export function containerStateOf(cast: Cast, moment: Instant, container: StoryContainer): ContainerState {
  const { share } = moment;
  const isMain = container === cast.main;
  const { run, started, exited, exitCode } = currentRunOf(moment, container);
  const isStuck = isMain && share('verdict') > 0;
  const isFirst = isMain && run === 0;
  const setup = setupProgressOf(moment, container);
  const killed = isMain ? killProgressOf(moment) : 0;
  const probed = probesOf(container).some(
    ({ at, passed }, probe) => passed && share(containerBeatKey('probe', container, probe), at) >= 1,
  );
  const look = ((): Pick<ContainerState, 'tone' | 'mark'> => {
    if (isMain && isKilled(moment)) return { tone: 'bad', mark: 'cross' };
    if (exited > 0.5)
      return exitCode || isStuck ? { tone: 'bad', mark: 'cross' } : { tone: 'quiet', mark: 'tick' };
    if (isFirst && started < EXEC_AT) return { tone: 'quiet', mark: undefined };
    if (container.hasReadinessProbe && !probed) return { tone: 'runtime', mark: 'waiting' };
    // An unknown image runs a generic stand-in, so omit the check mark, which would suggest that the reader's
    // real program works.
    if (container.isStandIn && !container.isReaders) return { tone: 'runtime', mark: undefined };
    return {
      tone: container.isReaders ? 'reader' : 'good',
      mark: container.role === 'init' ? 'waiting' : 'tick',
    };
  })();
  const grown = isFirst
    ? pop(setup.process) * (1 + 0.14 * pulse(between(started, EXEC_AT, 1)))
    : pop(started);
  return {
    isMain,
    files: isMain ? setup.files : Math.min(1, 2 * started + run),
    cgroup: (isFirst ? setup.cgroup : started) * (1 - exited) * (1 - killed),
    walls: (isFirst ? setup.walls : isMain ? started : 0) * (1 - exited) * (1 - killed),
    size: grown * (1 - 0.25 * ease(exited)) * (1 - 0.6 * killed),
    ...look,
    isMissing:
      isStuck &&
      started === 0 &&
      ['pull', 'config', 'crash', 'init'].includes(cast.story.verdict?.obstacle ?? ''),
  };
}

/**
 * Draws the latest probe as a badge that flies from the kubelet to the process, and then shows the result.
 */
export function drawProbes(
  state: WorldState,
  moment: Instant,
  container: StoryContainer,
  plot: Plot,
  spot: ProcessSpot,
): void {
  const probes = probesOf(container).map((probe, index) => ({
    ...probe,
    key: containerBeatKey('probe', container, index),
  }));
  const last = probes.findLast(({ key }) => moment.share(key) > 0 && moment.isShown(key));
  if (!last) return;
  const share = moment.share(last.key);
  const way = arcBetween(shifted(plot.kubelet.at, 60, 40, 70), shifted(spot.at, 0, 0, spot.radius * 3.6), 24);
  const tone = share < 1 ? 'kubelet' : last.passed ? 'good' : 'bad';
  const mark = share < 1 ? 'unknown' : last.passed ? 'tick' : 'cross';
  state.trails.push({ way, share: ease(share), tone });
  state.movers.push({
    key: `probe ${container.name}`,
    at: way.at(ease(share)),
    cargo: { shape: 'badge', tone, mark },
    size: 0.9,
  });
}
