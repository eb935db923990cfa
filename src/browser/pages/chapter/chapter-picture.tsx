/** A chapter's picture, in the frame of a step's close-up: the run's name, the world, and a caption. */
import type { ComponentChildren, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import type { ChapterFile, ClusterChapter } from '../../../explain/chapters/chapters.ts';
import { momentAfter, rowsOf } from '../../../explain/chapters/cluster-at.ts';
import { describeEditedRun, describeEnding } from '../../../explain/chapters/describe-run.ts';
import { unbroken } from '../../base/dom/unbroken.tsx';
import { useSize } from '../../base/dom/use-size.ts';
import { ChapterWorld } from '../../pictures/world/chapter/chapter-world.tsx';
import { fileNameOf } from '../../widgets/cell/source.ts';
import type { ChapterPlayback } from './chapter-playback.ts';
import type { ShownRun } from './chapter-runs.ts';

/** The sizes of the pictures that the build draws. */
const STILL_SIZES = { wide: { width: 688, height: 340 }, narrow: { width: 380, height: 340 } } as const;

interface Props {
  readonly chapter: ClusterChapter;
  readonly run: ShownRun;
  readonly stillSize?: keyof typeof STILL_SIZES;
  /** The build leaves out the remaining props. */
  readonly playback?: ChapterPlayback;
  readonly onOpenFile?: (file: ChapterFile) => void;
  /** The buttons next to the run's name. */
  readonly children?: ComponentChildren;
}

/** Returns the picture's caption, in which backticks mark code. */
export function describeRun({ log, original, edited, error, isOld, isStarting }: ShownRun): string {
  if (isStarting) return 'Running your cluster…';
  if (error) {
    // The card has the message and its line.
    const cause = error.file ? `\`${fileNameOf(error.file)}\` has an error.` : error.message;
    return `${cause} ${isOld ? 'This picture is from an earlier run.' : describeEnding(log)}`;
  }
  if (isOld) return 'This code hasn’t run yet.';
  return original ? describeEditedRun(log, original, edited) : describeEnding(log);
}

export function ChapterPicture(props: Props): VNode {
  const { chapter, run, playback, children } = props;
  const isAdded = run.log.fileCount === chapter.number;
  const moment = playback?.current.value;
  const command =
    moment !== undefined && run.log.commands.find((_, at) => momentAfter(run.log, at + 1) >= moment);
  return (
    <>
      <div class="close-up-top">
        <div class="close-up-name" data-run={isAdded ? undefined : 'what-if'}>
          <p>
            {isAdded ? 'With' : 'Without'} <code>{chapter.file}</code>
          </p>
          {children}
        </div>
      </div>
      <div class="close-up-picture" data-old={run.isOld || undefined}>
        <Stage {...props} />
      </div>
      <p class="close-up-caption" data-failed={run.error && ''}>
        {command ? <code>$ {command.line}</code> : <Caption text={describeRun(run)} />}
      </p>
    </>
  );
}

/** Draws the code in a caption, and keeps a name such as node-2 on one line. */
const Caption = ({ text }: { readonly text: string }): ComponentChildren =>
  text.split('`').map((part, at) => (at % 2 ? <code key={at}>{part}</code> : unbroken(part)));

/** Only this component reads the clock, so nothing else renders on each frame. */
function Stage({ chapter, run: { log, edited }, stillSize = 'wide', playback, onOpenFile }: Props): VNode {
  const stage = useRef<HTMLDivElement>(null);
  const size = useSize(stage) ?? STILL_SIZES[stillSize];
  const time = playback?.clock.time.value ?? rowsOf(log).length;
  return (
    <div ref={stage} class="chapter-stage">
      <ChapterWorld
        {...{ log, edited, time, ...size, ...(onOpenFile && { onOpenFile }) }}
        chapter={chapter.number}
      />
    </div>
  );
}
