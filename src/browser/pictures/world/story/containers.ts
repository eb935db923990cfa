/** The followed Pod's containers at one moment: their runs, their looks and their probes. */
import type { StoryContainer } from '../../../../explain/story/story.ts';
import { between, ease, pop, pulse } from '../../clock/motion.ts';
import { shifted } from '../../shapes/projection.ts';
import type { Spot } from '../floor-plan.ts';
import type { Plot } from '../layout.ts';
import type { ContainerState, WorldState } from '../state.ts';
import { arcBetween } from '../way.ts';
import { keyOf, probesOf } from './beats.ts';
import type { Cast } from './cast.ts';
import type { Instant } from './timeline.ts';

/** The last time that a container has begun to start, and how far it has come. */
export function runOf(
  { share }: Instant,
  container: StoryContainer,
): { run: number; started: number; exited: number; exitCode: number | undefined } {
  const starts = container.runs.map(({ startedAt }, run) => share(keyOf('start', container, run), startedAt));
  const run = Math.max(
    0,
    starts.findLastIndex((started) => started > 0),
  );
  const { exitedAt, exitCode } = container.runs[run] ?? {};
  return { run, started: starts[run] ?? 0, exited: share(keyOf('exit', container, run), exitedAt), exitCode };
}

/** While the main container starts for the first time, its process is still runc until this share. */
export const EXEC = 0.4;

/** How far runc has come with the main container: it appears, starts a bare process, and puts up each wall. */
export function setupOf(
  { share }: Instant,
  container: StoryContainer,
): Record<'runc' | 'process' | 'cgroup' | 'walls' | 'files', number> {
  const done = share(keyOf('create', container), container.runs[0]?.createdAt);
  const part = (index: number): number => between(done, index / 5, index / 5 + 0.12);
  return { runc: part(0), process: part(1), cgroup: part(2), walls: part(3), files: part(4) };
}

/** How far the reader's `kill` has taken the main process away, and how far the kubelet has brought it back. */
export const killedOf = ({ share }: Instant): number =>
  ease(between(share('kill'), 0, 0.4)) * (1 - ease(share('revive')));

export function containerOf(cast: Cast, moment: Instant, container: StoryContainer): ContainerState {
  const { share } = moment;
  const isMain = container === cast.main;
  const { run, started, exited, exitCode } = runOf(moment, container);
  const isStuck = isMain && share('verdict') > 0;
  const isFirst = isMain && run === 0;
  const setup = setupOf(moment, container);
  const killed = isMain ? killedOf(moment) : 0;
  const probed = probesOf(container).some(
    ({ at, passed }, probe) => passed && share(keyOf('probe', container, probe), at) >= 1,
  );
  const look = ((): Pick<ContainerState, 'tone' | 'mark'> => {
    if (killed > 0 && share('revive') === 0) return { tone: 'bad', mark: 'cross' };
    if (exited > 0.5)
      return exitCode || isStuck ? { tone: 'bad', mark: 'cross' } : { tone: 'quiet', mark: 'tick' };
    if (isFirst && started < EXEC) return { tone: 'quiet', mark: undefined };
    if (container.hasReadinessProbe && !probed) return { tone: 'runtime', mark: 'waiting' };
    // A tick would say that the reader's own program works.
    if (container.isStandIn && !container.isReaders) return { tone: 'runtime', mark: undefined };
    return {
      tone: container.isReaders ? 'reader' : 'good',
      mark: container.role === 'init' ? 'waiting' : 'tick',
    };
  })();
  const grown = isFirst ? pop(setup.process) * (1 + 0.14 * pulse(between(started, EXEC, 1))) : pop(started);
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

/** A probe flies from the kubelet to the process, and leaves its result there. */
export function drawProbes(
  state: WorldState,
  moment: Instant,
  container: StoryContainer,
  plot: Plot,
  spot: Spot,
): void {
  const probes = probesOf(container).map((probe, index) => ({
    ...probe,
    key: keyOf('probe', container, index),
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
