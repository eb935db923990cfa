/** Draws the current slide or its overlay, scaled to fill the parent element. */
import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { formatTimeOfDay } from '../agenda/agenda.ts';
import { taskOf } from '../agenda/slide-task.ts';
import { projectorPathOf } from '../protocol/chapter-cards.ts';
import { AnswerSlide } from './answer-slide.tsx';
import { loadAllPictures } from './built-pictures.ts';
import { ChapterSlide } from './chapter-slide.tsx';
import { CodeFrame } from './code-frame.tsx';
import { LastCallSlide, PodiumSlide, RankingOverlay, RankingSlide } from './contest-slides.tsx';
import { EndSlide } from './end-slide.tsx';
import { ExperimentSlide } from './experiment-slide.tsx';
import { JoinSlide } from './join-slide.tsx';
import { drawCode, loadHighlighter, MarkdownSlide } from './markdown-slide.tsx';
import { PuzzleSlide } from './puzzle-slide.tsx';
import { QuestionSlide } from './question-slide.tsx';
import { SceneSlide } from './scene-slide.tsx';
import { Paragraphs, SlideFrame } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';
import { StepSlide } from './step-slide.tsx';
import { TaskSlide } from './task-slide.tsx';
import './slide.css';
import './word-slides.css';
import './picture-slides.css';

export function SlideView(props: SlideProps): VNode {
  const { catalog, isPreview } = props;
  useEffect(() => {
    void loadHighlighter();
    if (!isPreview) void loadAllPictures(catalog);
  }, [catalog, isPreview]);
  return <div class="slide-box">{renderOverlay(props) ?? renderSlide(props)}</div>;
}

function renderOverlay(props: SlideProps): VNode | undefined {
  const { overlay, slide } = props;
  if (overlay?.kind === 'join') return <JoinSlide {...props} />;
  if (overlay?.kind === 'code') return <CodeFrame key={overlay.path} {...props} path={overlay.path} />;
  if (overlay?.kind === 'ranking') return <RankingOverlay {...props} />;
  const task = taskOf(slide, props.catalog);
  return overlay && task && <AnswerSlide {...props} task={task} page={overlay.page ?? 0} />;
}

function renderSlide(props: SlideProps): VNode {
  const { slide } = props;
  switch (slide.kind) {
    case 'join':
      return <JoinSlide {...props} />;
    case 'scene':
      return <SceneSlide {...props} scene={slide.scene} />;
    case 'stop':
    case 'guess':
    case 'outcome':
      return <StepSlide key={slide.step.id} {...props} slide={slide} />;
    case 'passage':
      return <ChapterSlide {...props} chapter={slide.chapter} passage={slide.passage} />;
    case 'card':
      return props.isPreview ? (
        <SlideFrame of={props} look="answer">
          <pre translate={false}>{drawCode(slide.shown.code, 'ts')}</pre>
        </SlideFrame>
      ) : (
        <CodeFrame key={slide.chapter.id} {...props} path={projectorPathOf(slide.chapter)} />
      );
    case 'experiment':
      return <ExperimentSlide {...props} experiment={slide.experiment} />;
    case 'question':
    case 'votes':
    case 'answer': {
      const chapter = props.catalog.chapters?.find(({ guess }) => guess.id === slide.question.id);
      if (chapter && slide.kind === 'answer') return <ChapterSlide {...props} chapter={chapter} />;
      return <QuestionSlide {...props} question={slide.question} />;
    }
    case 'task':
      return <TaskSlide {...props} task={slide.task} />;
    case 'task-answer':
      return <AnswerSlide {...props} task={slide.task} page={slide.page} />;
    case 'puzzle-stop':
      return <PuzzleSlide key={slide.task.id} {...props} task={slide.task} />;
    case 'last-call':
      return <LastCallSlide {...props} />;
    case 'ranking':
      return <RankingSlide {...props} isFinale={slide.isFinale} />;
    case 'podium':
      return <PodiumSlide {...props} place={slide.place} />;
    case 'end':
      return <EndSlide {...props} />;
    case 'markdown':
      return <MarkdownSlide {...props} markdown={slide.markdown} />;
    case 'say':
      return (
        <SlideFrame of={props} look="say">
          {props.title !== slide.sentence && <Paragraphs class="slide-topic" text={props.title} />}
          <Paragraphs class="slide-lead" text={slide.sentence} />
          {props.breakEndsAt && (
            <p>
              We start again at <b>{formatTimeOfDay(props.breakEndsAt)}</b>.
            </p>
          )}
        </SlideFrame>
      );
  }
}
