/** The prologue's first screen: what the chapters' two files did on the full cluster, and step 14's picture of it. */
import type { VNode } from 'preact';
import {
  describeAdmission,
  describeBookPlacement,
  describeFates,
  describeScheduling,
  explainBricks,
} from '../../../explain/bring/describe-outcome.ts';
import type { FullClusterRun } from '../../../explain/bring/full-cluster.ts';
import { type PodOutcome, readPodOutcomes } from '../../../explain/bring/pod-outcome.ts';
import { type BringableFile, PLUGIN_NAME } from '../../../explain/bring/wrappers.ts';
import { chapterOfFile } from '../../../explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../../explain/chapters/key.ts';
import { podsOf } from '../../../explain/questions/requests.ts';
import type { Run } from '../../../explain/questions/run.ts';
import type { Clock } from '../../pictures/clock/clock.ts';
import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import { buildFocusedScene } from '../../pictures/close-ups/focused-scene.ts';
import { Frame } from '../../pictures/close-ups/frame.tsx';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { BOOK_PLUGIN_NAME } from '../../pictures/close-ups/steps/scheduling/plugin-names.ts';
import type { Facts } from '../../pictures/close-ups/steps/score/facts.ts';
import { closeUp as scoreCloseUp } from '../../pictures/close-ups/steps/score.tsx';

/** Step 14's close-up, without its sliders and goals. */
export const closeUp: CloseUp = { ...scoreCloseUp, settings: {}, goals: [], Controls: () => null };

/** What the page shows of one Pod. It's plain JSON, so the build can embed the book's run. */
export interface ShownPod extends PodOutcome {
  readonly scene: Scene;
}

/** @param used the reader's files that were part of the run */
export const readShownPods = (run: Run, used: readonly BringableFile[]): ShownPod[] =>
  readPodOutcomes(run).map((outcome, at) => {
    const scene = buildFocusedScene(closeUp, run, podsOf(run)[at] ?? '', {});
    return { ...outcome, scene: used.includes('scheduler.ts') ? scene : withBookPlugin(scene) };
  });

/** Renames the wrapped scheduler.ts, so that the picture doesn't call the book's file the reader's. */
function withBookPlugin(scene: Scene): Scene {
  const facts = scene.facts as Facts | undefined;
  if (!facts) return scene;
  const plugins = facts.plugins.map((each) => (each.isReaders ? { ...each, name: BOOK_PLUGIN_NAME } : each));
  // With `unasked`, the caption would add "Your score was never asked about node-3."
  return { ...scene, facts: { ...facts, plugins, unasked: [] } };
}

/** The data that the build embeds in the page. */
export interface PrologueData {
  readonly book: readonly ShownPod[];
  /** The step that takes each file. */
  readonly steps: Readonly<Record<BringableFile, { readonly number: number; readonly path: string }>>;
}

export interface Result extends Pick<FullClusterRun, 'used' | 'broken'> {
  readonly pods: readonly ShownPod[];
  /** Why the page can't show a run of the reader's files, or can't yet. */
  readonly status?: keyof typeof STATUS_TEXTS;
}

const STATUS_TEXTS = {
  running: 'Running your files…',
  waiting:
    'Your files have code from a link, a handout or a file. Until you press Run, this is the book’s run.',
  isolated:
    'This is the book’s run. In a book that’s opened from a file, this browser can’t read your files here.',
  failed: 'Couldn’t run your files, so this is the book’s run. Check your connection and reload.',
};

interface ViewProps extends PrologueData {
  readonly result: Result;
  /** The index of the Pod in the picture. */
  readonly shown: number;
  readonly clock: Clock;
  /** The address of the title page. */
  readonly root: string;
  readonly hasFocus?: boolean;
  choosePod?(index: number): void;
  run?(): void;
}

export function FullClusterView(props: ViewProps): VNode {
  const { result, shown, clock, hasFocus = false, choosePod } = props;
  const pod = result.pods[shown] as ShownPod;
  const pluginName = result.used.includes('scheduler.ts') ? PLUGIN_NAME : BOOK_PLUGIN_NAME;
  const top = (
    <div class="close-up-top" data-pagefind-ignore>
      <div class="close-up-name">
        <p>Which node gets {pod.name}?</p>
        <fieldset class="sides" aria-label="Which Pod">
          {result.pods.map(({ name }, at) => (
            <button key={at} type="button" aria-pressed={at === shown} onClick={() => choosePod?.(at)}>
              {name}
            </button>
          ))}
        </fieldset>
      </div>
    </div>
  );
  return (
    <>
      <Summary {...props} pod={pod} />
      <div id="run-map" class="full-cluster-picture">
        <figure id="picture" class="close-up still" data-tone={closeUp.ground} aria-label="Close-up">
          <Frame {...{ closeUp, clock, top, hasFocus }} scene={pod.scene} original="" program="" />
        </figure>
      </div>
      <p class="full-cluster-key">{explainBricks(pod, pluginName)}</p>
    </>
  );
}

function Summary({
  result,
  pod,
  book,
  shown,
  steps,
  root,
  run,
}: ViewProps & { readonly pod: ShownPod }): VNode {
  const { pods, used, broken, status } = result;
  const linkToChapter = (file: BringableFile): VNode => {
    const { slug, number } = chapterOfFile(file);
    return <a href={`${root}${slug}/#${CHAPTERS_KEY}`}>chapter {number}</a>;
  };
  const renderRow = (file: BringableFile, sentences: string): VNode => (
    <li>
      <span>
        {used.includes(file) ? 'Your' : 'The book’s'} <code>{file}</code> {sentences}
      </span>{' '}
      <a href={root + steps[file].path}>Step {steps[file].number}</a>
    </li>
  );
  return (
    <section
      class="full-cluster-summary"
      aria-label="Result"
      tabIndex={-1}
      data-status={status}
      data-edited={used.length > 0 || undefined}
    >
      {status && (
        <p class="status">
          {STATUS_TEXTS[status]}{' '}
          {status === 'waiting' && (
            <button type="button" class="plain-button" onClick={run}>
              Run
            </button>
          )}
        </p>
      )}
      {broken.map(({ file, problem }) => (
        <p key={file} class="status">
          Your <code>{file}</code> didn’t work here, so the book’s ran instead. Fix it in{' '}
          {linkToChapter(file)}. <samp>{problem}</samp>
        </p>
      ))}
      <p class="fates">{describeFates(pods)}</p>
      <ul>
        {renderRow('admission.ts', describeAdmission(pods))}
        {renderRow('scheduler.ts', `${describeScheduling(pod)} ${describeBookPlacement(pod, book[shown])}`)}
      </ul>
      {!status && used.length + broken.length === 0 && (
        <p class="unedited">
          Edit these files in {linkToChapter('admission.ts')} and {linkToChapter('scheduler.ts')}, and your
          versions will run here.
        </p>
      )}
    </section>
  );
}
