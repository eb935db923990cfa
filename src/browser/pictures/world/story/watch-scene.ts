/** The scene about watches. Each pipe says what its watcher asked for, and gets a tick or a cross for the new object. */
import { between, pop } from '../../clock/motion.ts';
import { type Point, shifted } from '../../shapes/projection.ts';
import { clusterShot } from '../camera.ts';
import type { Label } from '../labels.ts';
import { type Station, TOWER } from '../layout.ts';
import { actorFor, othersWatching } from './control-plane.ts';
import { type Direction, serverLabel, type Take, verdictLabel } from './direction.ts';
import { STORED } from './watcher-scenes.ts';

/** Where a pipe's filter is drawn. The API server applies it, so that's close to the tower. */
const filterOn = ({ pipe }: Station, distance: number): Point =>
  shifted(pipe.at(distance / pipe.length), 0, 0, 4);

export function watch(take: Take): Direction {
  const { cast, moment, state, scene } = take;
  const { layout, story, pod } = cast;
  const { scheduler, controllers, plots } = layout;
  const actor = actorFor(cast, 0);
  const stations = [scheduler, ...controllers, ...plots.map(({ kubelet }) => kubelet)];
  const ownKubelet = story.owners.length === 0 && !actor ? cast.plot?.kubelet : undefined;
  const matching = [actor, ownKubelet, ...othersWatching(cast, 0)];
  const isOn = ({ id }: Station): boolean => !state.stopped.has(id);
  const hasRunOn = moment.playing !== scene.id;
  const checked = (station: Station): number => {
    const start = (0.8 * stations.indexOf(station)) / stations.length;
    return hasRunOn ? 0 : between(moment.share('match'), start, start + 0.2);
  };
  for (const [index, station] of stations.entries())
    if (isOn(station) && checked(station) > 0)
      state.movers.push({
        key: `filter ${station.id}`,
        at: filterOn(station, station.tone === 'kubelet' ? 50 + 44 * (index % 2) : 120 + 36 * index),
        cargo: matching.includes(station)
          ? { shape: 'badge', tone: 'good', mark: 'tick' }
          : { shape: 'badge', tone: 'bad', mark: 'cross' },
        size: pop(checked(station)),
      });
  const name = (station: Station, text: string, offset: Label['offset'] & {}): Label => ({
    text,
    at: shifted(station.at, 0, 26, 50),
    offset,
    ...(isOn(station)
      ? { tone: 'scheduler' }
      : { tone: 'reader', note: 'stopped, so no watch', look: 'loud' }),
    isMinor: isOn(station) && station !== (actor ?? scheduler),
  });
  const kind = story.owners[0]?.kind ?? 'Pod';
  const hasStarted = hasRunOn && moment.playing === 'report' && cast.plot;
  return {
    shot: clusterShot(layout),
    crop: [
      shifted(scheduler.at, -70, 0, 170),
      shifted(controllers[1].roof, 0, 0, 50),
      STORED,
      [TOWER - 40, 200, 0],
    ],
    focus: ['server', 'etcd', 'controllers', ...stations.flatMap(({ id }) => [id, `pipe ${id}`])],
    labels: [
      { ...serverLabel, isMinor: true },
      verdictLabel(take, STORED, [0, -30], `Your ${pod ? 'Pod' : kind} waits here.`) || {
        tone: 'server',
        text: `your ${kind}`,
        note:
          story.owners.length > 0
            ? undefined
            : pod?.node && (!actor || hasStarted)
              ? `is on ${pod.node}`
              : 'has no node yet',
        at: STORED,
        offset: [0, -26],
        isMinor: true,
      },
      name(scheduler, 'scheduler', [-110, -30]),
      name(controllers[0], 'controllers', [-50, -100]),
      isOn(scheduler) && {
        tone: 'scheduler',
        text: '“Pods that haven’t ended”',
        at: filterOn(scheduler, 270),
        offset: [-110, 50],
      },
      isOn(controllers[1]) && {
        tone: 'scheduler',
        text: story.owners.length > 0 ? `“${kind}s, and more”` : '“All Pods, and more”',
        at: filterOn(controllers[1], 300),
        offset: [120, -110],
        isMinor: true,
      },
      ...plots.map(
        ({ nodes, kubelet }, index): Label => ({
          tone: 'kubelet',
          text: `“Pods on ${nodes.length > 1 ? 'my node' : nodes[0]}”`,
          note: checked(kubelet) > 0.5 && !matching.includes(kubelet) ? 'no match, no copy' : undefined,
          at: filterOn(kubelet, index === 0 ? 150 : kubelet.pipe.length - 10),
          offset: index === 0 ? [-130, 20] : [50, 86],
          isMinor: index > 0,
        }),
      ),
      hasStarted
        ? {
            tone: 'good',
            text: `${cast.main?.name} runs`,
            at: shifted(hasStarted.at, 190, 170),
            offset: [60, 70],
            look: 'loud',
          }
        : actor &&
          isOn(actor) &&
          moment.share('copy 0') >= 1 && {
            tone: 'scheduler',
            text: moment.share('wake') > 0 ? 'from its first list' : 'a copy',
            at: shifted(actor.roof, 0, 0, 74),
            offset: [-30, -20],
            isMinor: true,
          },
    ],
  };
}
