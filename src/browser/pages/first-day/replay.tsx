/** The day's ending: a dialog that replays the reader's final run, and pauses where intranet was stuck. */

import { useComputed } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { faults } from '../../../explain/first-day/faults.ts';
import { readProgress } from '../../../explain/first-day/progress.ts';
import { puzzles } from '../../../explain/first-day/puzzles.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { mount } from '../../base/dom/mount.ts';
import { browserDisplay, type Clock, createClock } from '../../pictures/clock/clock.ts';
import { PlayButton, StopBar } from '../../pictures/clock/clock-bar.tsx';
import { mix } from '../../pictures/clock/motion.ts';
import { StopPicture } from '../../pictures/first-day/fault-player.tsx';
import { buildReplayScript, type ReplayScript } from '../../pictures/first-day/replay-script.ts';
import { ReplayWorld } from '../../pictures/first-day/replay-world.tsx';
import type { PageRun } from '../../state/run/run.ts';
import { ServedPage } from './served-page.tsx';

/** How much faster than on the title page the story plays. */
const SPEED = 1.6;
/** Long enough for a sentence, a picture and its caption. */
const PAUSE_SECONDS = 8;
const START_SECONDS = 5;
const STOP_NAMES = ['Start', ...puzzles.map(({ station }) => station), 'Welcome'];

interface Props {
  readonly run: PageRun;
  readonly script: ReplayScript;
  /** The page's parts that the build has written: the first and the last words, and the way on. */
  readonly words: HTMLTemplateElement;
  onClose(wantsTerminal: boolean): void;
}

/** Opens the replay of a run that passes all puzzles. Once it's closed, resolves to whether the reader asked for the terminal. */
export async function showReplay(run: PageRun, words: HTMLTemplateElement): Promise<boolean> {
  const script = await buildReplayScript(run);
  let unmount: (() => void) | undefined;
  const wantsTerminal = await new Promise<boolean>((resolve) => {
    const replay = <Replay run={run} script={script} words={words} onClose={resolve} />;
    unmount = mount(replay, (host) => words.after(host));
  });
  unmount?.();
  return wantsTerminal;
}

function Replay({ run, script: { story, pauses }, words, onClose }: Props): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const isStepwise = browserDisplay.prefersReducedMotion();
  const seconds = [
    0,
    ...pauses.map(({ seconds }) => seconds),
    story.timeline.findLast(({ isEpilogue }) => !isEpilogue)?.end ?? 0,
  ];
  const clock = useMemo(() => createReplayClock(seconds), []);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    dialog.current?.addEventListener(
      'click',
      ({ target }) => (target as Element).closest('a') && dialog.current?.close(),
    );
    if (!isStepwise) clock.play();
    return clock.pause;
  }, []);
  const reached = useComputed(() => Math.floor(clock.time.value + 0.001)).value;
  const isMoving = useComputed(
    () => clock.time.value > Math.max(1, Math.floor(clock.time.value) + 0.001),
  ).value;
  const pause = pauses[reached - 1];
  const welcome = useMemo(() => readProgress(run).welcome, [run]);
  const isOver = reached > pauses.length;
  const htmlOf = (part: string) => ({ __html: words.content.querySelector(part)?.outerHTML ?? '' });
  const World = useMemo(
    () => (): VNode => {
      const [time, stop] = [clock.time.value, Math.floor(clock.time.value)];
      return (
        <ReplayWorld script={story} seconds={mix(seconds[stop] ?? 0, seconds[stop + 1] ?? 0, time - stop)} />
      );
    },
    [],
  );
  return (
    <dialog
      ref={dialog}
      class="replay"
      aria-labelledby="replay-title"
      onClose={({ currentTarget }) => onClose(currentTarget.returnValue === 'terminal')}
      onKeyDown={({ altKey, code }) => altKey && code === 'KeyK' && dialog.current?.close('terminal')}
    >
      <header>
        <h2 id="replay-title">intranet’s trip, with your files</h2>
        <button type="button" class="plain-button" onClick={() => dialog.current?.close('terminal')}>
          Back to the terminal
        </button>
      </header>
      <World />
      <div class="replay-side" data-moving={isMoving || undefined}>
        <div class="replay-words" aria-live="polite">
          {pause ? (
            <p>
              <TextWithCode of={faults[reached - 1]?.memory ?? ''} />
            </p>
          ) : (
            <div dangerouslySetInnerHTML={htmlOf(isOver ? '.last-words' : '.first-words')} />
          )}
        </div>
        {pause && (
          <figure class="close-up">
            <b class="close-up-top">Now, with your files</b>
            <StopPicture stop={pause.stop} />
          </figure>
        )}
        {isOver && welcome && <ServedPage {...welcome} />}
        {isOver && <div dangerouslySetInnerHTML={htmlOf('.onward')} />}
      </div>
      <div class="clock">
        {!isStepwise && <PlayButton clock={clock} />}
        <StopBar clock={clock} />
        <button
          type="button"
          class="plain-button"
          autofocus
          onClick={() => (isOver ? dialog.current?.close() : clock.goTo(reached + 1))}
        >
          {isOver ? 'Close' : 'Next stop'}
        </button>
      </div>
    </dialog>
  );
}

/** @param seconds each stop's time in the story */
function createReplayClock(seconds: readonly number[]): Clock {
  const clock = createClock(
    STOP_NAMES.map((name, index) => ({
      name,
      seconds: ((seconds[index] ?? 0) - (seconds[index - 1] ?? 0)) / SPEED,
      restSeconds: PAUSE_SECONDS,
    })),
    { restSeconds: START_SECONDS },
  );
  clock.seek(0);
  return clock;
}
