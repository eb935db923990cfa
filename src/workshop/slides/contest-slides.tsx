/**
 * The slides for the contest's last call and rankings. Without a class server, people compare their totals
 * aloud.
 */
import type { VNode } from 'preact';
import { taskOf } from '../agenda/slide-task.ts';
import { PODIUM_PLACES } from '../agenda/slides.ts';
import { BoardView, ReceivedBoard } from '../instructor/board-view.tsx';
import { formatOrdinal } from '../participant/bill-text.ts';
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
              On the Score workbench, press <b>Enter the contest</b>. The finale runs your plugin on 30 days
              that you haven’t seen.
            </p>
          </div>
          <SlideProgress count={room.plugins} of={room.joined} kind="sent" />
        </>
      ) : (
        <ContestDirections {...props} />
      )}
    </SlideFrame>
  );
}

export function RankingSlide(props: SlideProps & { readonly isFinale: boolean }): VNode {
  const { room, isFinale } = props;
  if (room && !room.board && room.plugins > 0)
    return (
      <SlideFrame of={props} look="task">
        <p class="slide-topic">The lowest bill wins</p>
        <p class="slide-lead">The default scheduler goes first…</p>
        <p>
          {isFinale ? 'The finale' : 'A practice ranking'} simulates 30 days on each of the three clusters.
          Your plugins are next.
        </p>
        <SlideProgress count={0} of={room.plugins} kind="run" />
      </SlideFrame>
    );
  if (room)
    return (
      <SlideFrame of={props} look="ranking">
        <BoardView board={room.board} hiddenPlaces={isFinale ? PODIUM_PLACES.length : 0} />
      </SlideFrame>
    );
  return (
    <SlideFrame of={props} look="task">
      <p class="slide-topic">The lowest bill wins</p>
      <p class="slide-lead">
        Compare the totals on your Score workbench.{' '}
        {isFinale ? 'Who is in the top three?' : 'Who pays the least so far?'}
      </p>
      <p>Call out your total for the three clusters. If yours is lower, raise your hand.</p>
      <ContestDirections {...props} />
    </SlideFrame>
  );
}

export function PodiumSlide(props: SlideProps & { readonly place: number }): VNode {
  const { room, place } = props;
  if (!room)
    return (
      <SlideFrame of={props} look="say">
        <p class="slide-topic">The lowest bill wins</p>
        <p class="slide-lead">Who came {formatOrdinal(place)}?</p>
        <p>Tell us your total, and the idea behind your plugin.</p>
      </SlideFrame>
    );
  const { board } = room;
  // Don't announce a place while a plugin that's still running could take it.
  if (!board?.isFinale || !board.isComplete) return <RankingSlide {...props} isFinale />;
  return (
    <SlideFrame of={props} look="ranking">
      <BoardView board={board} hiddenPlaces={place - 1} announcedPlace={place} />
    </SlideFrame>
  );
}

export const RankingOverlay = (props: SlideProps): VNode => (
  <SlideFrame of={props} look="ranking">
    <ReceivedBoard />
  </SlideFrame>
);

function ContestDirections(props: SlideProps): VNode {
  const task = taskOf(props.slide, props.catalog);
  return <p>{task && <TaskDirections {...props} task={task} />}</p>;
}
