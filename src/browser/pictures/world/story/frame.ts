/** One frame of the story, as a pure function of the run, the scene and the time. */
import type { Story } from '../../../../explain/story/story.ts';
import type { ProcessSpot } from '../floor-plan.ts';
import type { Label } from '../labels.ts';
import { emptyState, type WorldState } from '../state.ts';
import { buildStoryTimeline } from './beats.ts';
import { buildCast, type Cast } from './cast.ts';
import { drawCopies, drawOriginal, drawWrites } from './control-plane.ts';
import type { Direction, SceneContext } from './direction.ts';
import { report, request } from './last-scenes.ts';
import { image, process, sandbox } from './node-scenes.ts';
import { drawNodes, spotsOnNodes } from './on-nodes.ts';
import { cordonLabel, drawOutages, markNodes } from './outages.ts';
import { poster, title } from './overview.ts';
import { buildScoreStacks } from './scores.ts';
import { check, send, store } from './server-scenes.ts';
import { type Instant, instantOf, type Timeline } from './timeline.ts';
import { watch } from './watch-scene.ts';
import { bind, owners, schedule } from './watcher-scenes.ts';

/** What to draw (`Cast`) and when (`timeline`). It's computed once per story, and shared by all frames. */
export interface StoryScript extends Cast {
  readonly timeline: Timeline;
}

export function buildScript(story: Story): StoryScript {
  const cast = buildCast(story);
  return { ...cast, timeline: buildStoryTimeline(cast) };
}

export interface StoryFrame extends Omit<Direction, 'labels'> {
  readonly state: WorldState;
  readonly moment: Instant;
  readonly labels: readonly Label[];
  /** The kubelets and Pods, which no label may cover. */
  readonly keepClear: readonly ProcessSpot[];
}

/**
 * Computes a frame. `id` is a scene's id, `title` or `poster`, and `time` counts the scene's stops
 * (keyframes). A scene that the run never reached shows the poster, which is the final summary.
 */
export function buildFrame(script: StoryScript, id: string, time = Number.POSITIVE_INFINITY): StoryFrame {
  const scene = script.story.scenes.find((each) => each.id === id && each.state !== 'unreached');
  const moment = instantOf(script.timeline, id, time);
  const state = emptyState();
  drawOutages(state, script, moment);
  drawOriginal(state, script, moment);
  const isOnNode = ['sandbox', 'image', 'process'].includes(scene?.kind ?? '');
  drawWrites(state, script, moment, isOnNode);
  drawCopies(state, script, moment);
  drawNodes(state, script, moment);
  markNodes(state, script, moment);
  state.scores = buildScoreStacks(script, moment);
  const context = { cast: script, moment, state };
  const direction = scene
    ? directScene({ ...context, scene })
    : id === 'title'
      ? title(context)
      : poster(context);
  return {
    ...direction,
    state,
    moment,
    labels: [...direction.labels, isOnNode && cordonLabel(script)].flatMap((label) => label || []),
    keepClear: scene ? spotsOnNodes(state, script) : [],
  };
}

function directScene(context: SceneContext): Direction {
  const { kind } = context.scene;
  const { plot, main } = context.cast;
  switch (kind) {
    case 'sandbox':
    case 'image':
    case 'process':
    case 'report':
    case 'request':
      return plot && main
        ? { sandbox, image, process, report, request }[kind](context, plot)
        : title(context);
    default:
      return { send, check, store, watch, owners, schedule, bind }[kind](context);
  }
}
