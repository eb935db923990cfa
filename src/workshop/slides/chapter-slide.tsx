/** The slides with a chapter's picture: a passage with its lines, or the answer to the chapter's guess. */
import type { VNode } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { useLazyModule } from '../../browser/base/loading/use-lazy-module.ts';
import { createClock } from '../../browser/pictures/clock/clock.ts';
import { ChapterWorld } from '../../browser/pictures/world/chapter/chapter-world.tsx';
import { rowDurationMs } from '../../browser/pictures/world/chapter/timing.ts';
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { chapterOfFile } from '../../explain/chapters/chapters.ts';
import { momentAfter, rowsOf } from '../../explain/chapters/cluster-at.ts';
import type { Shot } from '../../explain/chapters/shot.ts';
import { findStop, type MomentRange } from '../../explain/chapters/stops.ts';
import type { CatalogChapter, CatalogPassage } from '../agenda/catalog.ts';
import { letterOf } from '../agenda/questions.ts';
import { type ChapterLogs, loadPictures } from './built-pictures.ts';
import { drawCode } from './markdown-slide.tsx';
import { Scaled } from './scaled.tsx';
import { Paragraphs, SlideFrame, Title } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';

interface Props extends SlideProps {
  readonly chapter: CatalogChapter;
  /** Undefined for the guess's answer. */
  readonly passage?: CatalogPassage;
}

/** The part of a run that a slide plays. */
interface Clip extends MomentRange {
  readonly log: ChapterLog;
  readonly shot?: Shot;
}

const CLIP_SECONDS_MAX = 15;

export function ChapterSlide(props: Props): VNode {
  const { title, chapter, passage } = props;
  const logs = useLazyModule('the picture', loadPictures)?.chapters[chapter.number - 1];
  const picture = (
    <div class="slide-picture" data-tone="quiet">
      {logs && <Player {...selectClip(props, logs)} chapter={chapter.number} />}
    </div>
  );
  const right = chapter.guess.choices.findIndex(({ isRight }) => isRight);
  const { says, because = '' } = chapter.guess.choices[right] ?? {};
  return (
    <SlideFrame of={props} look="chapter" picture={picture} status={<TextWithCode of={title} />}>
      <Title text={passage?.name ?? `✓ ${letterOf(right)}: ${says}`} />
      {passage?.functionName ? (
        <pre translate={false}>{drawCode(passage.text, 'ts')}</pre>
      ) : (
        <Paragraphs text={passage?.text ?? because} />
      )}
    </SlideFrame>
  );
}

function selectClip({ chapter: { file }, passage }: Props, { log, without, guess }: ChapterLogs): Clip {
  if (!passage)
    return {
      log: guess,
      from: momentAfter(guess, guess.folded),
      to: rowsOf(guess).length,
      shot: chapterOfFile(file).guess.shot,
    };
  const stop = chapterOfFile(file).stops[passage.name];
  const range = stop && findStop(log, stop);
  if (!range) return { log: without, from: rowsOf(without).length, to: rowsOf(without).length };
  // The page waits for the reader to send the run's last command, but a slide plays it.
  return { log, shot: stop.shot, ...range, ...(stop.asksFor && { to: rowsOf(log).length }) };
}

function Player({ log, from, to, shot, chapter }: Clip & { readonly chapter: number }): VNode {
  const clock = useMemo(() => {
    const stops = rowsOf(log).map((row) => ({ name: '', seconds: rowDurationMs(row) / 1000 }));
    return createClock([{ name: '' }, ...stops]);
  }, [log]);
  useLayoutEffect(() => {
    clock.seek(from);
    clock.goTo(to, CLIP_SECONDS_MAX);
    return clock.pause;
  }, [clock, from, to]);
  const time = clock.time.value;
  return (
    <Scaled>{(size) => <ChapterWorld {...{ log, chapter, shot, time }} {...size} edited={[]} />}</Scaled>
  );
}
