/** What the direction of a scene gets, and what it decides. */
import type { StoryScene } from '../../../../explain/story/story.ts';
import type { Point, ScreenPoint } from '../../shapes/projection.ts';
import type { Label } from '../labels.ts';
import { TOWER_TOP } from '../scenery/api-server.tsx';
import type { WorldState } from '../state.ts';
import type { Cast } from './cast.ts';
import type { Instant } from './timeline.ts';

export interface Take {
  readonly cast: Cast;
  readonly scene: StoryScene;
  readonly moment: Instant;
  /** A scene may add to it. */
  readonly state: WorldState;
}

export interface Direction {
  /** The points that the camera has to see. They don't depend on the time. */
  readonly shot: readonly Point[];
  /** The fewer points that a small picture is cropped to. */
  readonly crop?: readonly Point[];
  /** Where the camera moves during the scene, and how far it has come. */
  readonly move?: { readonly shot: readonly Point[]; readonly share: number };
  /** The parts of the world that the scene is about. By default, nothing fades. */
  readonly focus?: readonly string[];
  readonly labels: readonly (Label | false | undefined)[];
  /** It shows the whole world, which needs less of a margin. */
  readonly isOverview?: boolean;
  readonly hasCard?: boolean;
  readonly hasKey?: boolean;
}

export const serverLabel: Label = { tone: 'server', text: 'API server', at: TOWER_TOP };

/** Says why the story stops, once it has. */
export function verdictLabel(
  { cast, moment }: Pick<Take, 'cast' | 'moment'>,
  at: Point,
  offset: ScreenPoint,
  note?: string,
): Label | false {
  const { verdict } = cast.story;
  if (!verdict || !moment.isShown('verdict') || moment.share('verdict') === 0) return false;
  const probeText = verdict.obstacle === 'probe' ? 'Running, but not ready' : undefined;
  return { tone: 'bad', text: probeText ?? verdict.label, note, at, offset, look: 'loud' };
}

export const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;
