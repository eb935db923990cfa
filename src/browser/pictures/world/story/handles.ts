/**
 * The clickable spots ("handles") in each scene of the story. Each toggles an intervention, such as stopping
 * the scheduler. A scene's first handle is the one that its text suggests.
 */
import {
  API_SERVER,
  CONTROLLERS,
  type Intervention,
  SCHEDULER,
  targetsOf,
} from '../../../../explain/story/interventions/intervention.ts';
import type { StoryScene } from '../../../../explain/story/story.ts';
import { type Point, shifted } from '../../shapes/projection.ts';
import { CONTAINERD, inPlot } from '../floor-plan.ts';
import { type Station, scoreAt } from '../layout.ts';
import { diskAt } from '../scenery/etcd.tsx';
import type { Cast } from './cast.ts';
import { ROAD_CUT } from './last-scenes.ts';
import { sandboxIn } from './on-nodes.ts';
import { listedNodes } from './scores.ts';

export interface Handle {
  /** An id that stays the same when the handle is toggled. */
  readonly id: string;
  /** What a click would do now, such as "Stop the scheduler". */
  readonly name: string;
  /** The full list of interventions to rerun the story with after a click. */
  readonly leadsTo: readonly Intervention[];
  readonly isOn: boolean;
  readonly at: Point;
  /** The radius of the clickable object, in world units. */
  readonly radius?: number;
  /** A label, for a handle that has no object in the picture. */
  readonly text?: string;
}

const eyeOf = ({ at }: Station): Point => shifted(at, 30, 56, 64.5);

export function handlesOf(cast: Cast, scene: StoryScene): Handle[] {
  const { story, layout, plot, pod, main } = cast;
  const interventions = story.interventions ?? [];
  const toggle = (id: Intervention, [on, off]: readonly [string, string], at: Point, radius = 0): Handle => {
    const isOn = interventions.includes(id);
    const leadsTo = isOn ? interventions.filter((each) => each !== id) : [...interventions, id];
    return { id, name: isOn ? off : on, leadsTo, isOn, at, radius };
  };
  const stop = (component: string, name: string, at: Point, radius = 0): Handle =>
    toggle(`stop ${component}`, [`Stop ${name}`, `Start ${name}`], at, radius);
  /**
   * Builds a handle that stops the scheduler or the controllers. Restarting one that blocked the run becomes
   * a `pause`, so that the story shows it catching up.
   */
  const watcher = (component: string, name: string, station: Station): Handle => {
    const handle = stop(component, name, eyeOf(station), 20);
    const others = handle.leadsTo.filter((each) => !each.startsWith('pause '));
    const isAwaited =
      handle.isOn && others.every((each) => !each.startsWith('stop ')) && story.verdict?.isIntended;
    return { ...handle, id: station.id, leadsTo: isAwaited ? [...others, `pause ${component}`] : others };
  };
  // Offer no handles if the scene is stuck because of the reader's input, rather than an intervention.
  if (scene.state === 'stuck' && interventions.length === 0) return [];
  switch (scene.kind) {
    case 'send': {
      const handle = stop(API_SERVER, 'the API server', [50, 70, 20]);
      return [{ ...handle, text: handle.isOn ? 'start' : 'stop' }];
    }
    case 'check': {
      const handle = toggle('as jane', ['Send it as Jane', 'Send it as yourself'], [34, 78, 0]);
      return [{ ...handle, text: `user: ${handle.isOn ? 'jane' : 'you'}` }];
    }
    case 'store':
      return story.etcd
        .map(({ name }, member) => stop(name, name, diskAt(member, story.etcd.length), 15))
        .toReversed();
    case 'watch':
      return [
        watcher(SCHEDULER, 'the scheduler', layout.scheduler),
        watcher(CONTROLLERS, 'the controllers', layout.controllers[0]),
      ];
    case 'schedule':
      return listedNodes(cast)
        .flatMap(({ name, isControlPlane }, index) =>
          isControlPlane || (pod?.node && pod.boundAt === pod.storedAt)
            ? []
            : toggle(
                `cordon ${name}`,
                [`Cordon ${name}`, `Uncordon ${name}`],
                shifted(scoreAt(index), 19, 19, 12),
                24,
              ),
        )
        .toSorted((a, b) => Number(b.id === `cordon ${pod?.node}`) - Number(a.id === `cordon ${pod?.node}`));
    case 'bind': {
      const other = story.nodes.find(({ name, isControlPlane }) => !isControlPlane && name !== pod?.node);
      const node = targetsOf(interventions, 'assign')[0] ?? other?.name;
      const line = toggle(
        `assign ${node}`,
        [`Write nodeName: ${node} yourself`, 'Leave it to the scheduler'],
        [-170, 130, 0],
      );
      const text = `${line.isOn ? 'remove' : 'set'} nodeName`;
      const leadsTo = line.leadsTo.filter((each) => !each.startsWith('stop '));
      const scheduler = line.isOn ? [stop(SCHEDULER, 'the scheduler', eyeOf(layout.scheduler), 20)] : [];
      return node ? [{ ...line, id: 'assign', text, leadsTo }, ...scheduler] : [];
    }
    case 'sandbox':
      return plot
        ? [stop(`containerd/${pod?.node}`, 'containerd', inPlot(plot, shifted(CONTAINERD, 28, 25, 36)), 20)]
        : [];
    case 'image':
      return [stop('registry', 'the registry', shifted(layout.registry, 44, 50, 36), 38)];
    case 'process': {
      if (!plot || !main || main.runs.at(-1)?.exitedAt !== undefined) return [];
      const { at, radius } = sandboxIn(cast, plot).spotOf(main);
      return [
        toggle(
          `kill ${main.name}`,
          [`Kill ${main.name}`, 'Go back to before the kill'],
          shifted(at, 0, 0, radius * 1.3),
          radius * 1.1,
        ),
      ];
    }
    case 'report':
      return [
        toggle(`cut ${pod?.node}`, [`Disconnect ${pod?.node}`, `Reconnect ${pod?.node}`], ROAD_CUT, 16),
      ];
    default:
      return [];
  }
}
