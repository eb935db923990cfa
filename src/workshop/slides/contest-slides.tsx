/**
 * The slides for the contest's last call and rankings. Without a class server, people compare their totals
 * aloud.
 */
import type { VNode } from 'preact';
import { CONTEST_TASK_ID } from '../agenda/catalog.ts';
import { Paragraphs, SlideFrame } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';
import { SlideProgress, TaskDirections } from './task-slide.tsx';

export function LastCallSlide(props: SlideProps): VNode {
  const { title, room } = props;
  return (
    <SlideFrame of={props} look="task">
      <Paragraphs class="slide-topic" text={title} />
      <p class="slide-lead">Last call: {room ? 'send' : 'run'} your best Score plugin.</p>
      {room ? (
        <>
          <div class="slide-directions">
            <p>
              On the Score workbench, press <b>Show the instructor</b>. The finale runs your plugin on 30 days
              that you haven’t seen.
            </p>
          </div>
          <SlideProgress count={room.plugins} of={room.joined} label="have sent a plugin" />
        </>
      ) : (
        <ContestDirections {...props} />
      )}
    </SlideFrame>
  );
}

export function RankingSlide(props: SlideProps & { readonly isFinale: boolean }): VNode {
  const { room, isFinale } = props;
  if (room)
    return (
      <SlideFrame of={props} look="ranking">
        {room.board}
      </SlideFrame>
    );
  return (
    <SlideFrame of={props} look="task">
      <p class="slide-topic">The lowest bill wins</p>
      <p class="slide-lead">
        Compare the totals on your Score workbench. {isFinale ? 'Who has won?' : 'Who pays the least so far?'}
      </p>
      <p>Call out your total for the three clusters. If yours is lower, raise your hand.</p>
      <ContestDirections {...props} />
    </SlideFrame>
  );
}

function ContestDirections(props: SlideProps): VNode {
  const task = props.catalog.tasks.find(({ id }) => id === CONTEST_TASK_ID);
  return <p>{task && <TaskDirections {...props} task={task} />}</p>;
}
