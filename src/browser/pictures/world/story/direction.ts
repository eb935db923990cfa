/**
 * Shared types for the story's scenes. Each scene is a function from a `SceneContext` to a `Direction`: its
 * camera, focus and labels.
 */
import type { StoryScene } from '../../../../explain/story/story.ts';
import type { Point, ScreenPoint } from '../../shapes/projection.ts';
import type { Label } from '../labels.ts';
import { TOWER_TOP } from '../scenery/api-server.tsx';
import type { WorldState } from '../state.ts';
import type { Cast } from './cast.ts';
import type { Instant } from './timeline.ts';

export interface SceneContext {
  readonly cast: Cast;
  readonly scene: StoryScene;
  readonly moment: Instant;
  /** The frame's state, which the scene may add to. */
  readonly state: WorldState;
}

export interface Direction {
  /** The 3D points that the camera must keep in view. They're the same throughout the scene. */
  readonly shot: readonly Point[];
  /** A tighter alternative to `shot`, for small pictures. */
  readonly crop?: readonly Point[];
  /** A second shot that the camera moves to during the scene, and the move's progress from 0 to 1. */
  readonly move?: { readonly shot: readonly Point[]; readonly share: number };
  /** The parts of the cluster that keep their color, such as `etcd`. By default, nothing fades. */
  readonly focus?: readonly string[];
  readonly labels: readonly (Label | false | undefined)[];
  /** Whether the shot shows the whole cluster, and so needs a smaller margin. */
  readonly isOverview?: boolean;
  readonly hasCard?: boolean;
  readonly hasLegend?: boolean;
}

export const serverLabel: Label = { tone: 'server', text: 'API server', at: TOWER_TOP };

/** Returns the label that says why the run got stuck, or false until the animation reaches that point. */
export function verdictLabel(
  { cast, moment }: Pick<SceneContext, 'cast' | 'moment'>,
  at: Point,
  offset: ScreenPoint,
  note?: string,
): Label | false {
  const { verdict } = cast.story;
  if (!verdict || !moment.isShown('verdict') || moment.share('verdict') === 0) return false;
  const probeText = verdict.obstacle === 'probe' ? 'Running, but not ready' : undefined;
  return { tone: 'bad', text: probeText ?? verdict.label, note, at, offset, look: 'loud' };
}
