/** Connects the parts that end the chapters: nginx's welcome page, and its trip through the reader's files. */
import { effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import { CURL } from '../../../explain/chapters/definitions/commands.ts';
import { announce } from '../../base/dom/announce.ts';
import type { ChapterCard } from './chapter-card.ts';
import { describeAt } from './chapter-picture.tsx';
import type { ChapterPlayback } from './chapter-playback.ts';
import type { ChapterRuns } from './chapter-runs.ts';
import type { ChapterReading } from './follow-chapter.ts';
import { PodTrip } from './pod-trip.tsx';
import { WelcomePage } from './welcome-page.tsx';

/** @param type adds a command to the reader's own */
export function connectWelcomePage(
  card: ChapterCard,
  runs: ChapterRuns,
  playback: ChapterPlayback,
  reading: ChapterReading,
  type: (line: string) => void,
): void {
  const welcome = document.querySelector('.welcome-page');
  if (!welcome) return;

  const send = (): void => {
    reading.use(welcome);
    type(CURL);
  };
  const Welcome = (): VNode => {
    const { log, isOld } = runs.own.value;
    const wasSent = log.commands.slice(card.chapter.commands.length).some(({ line }) => line === CURL);
    const isAnswered = wasSent && !isOld && !playback.clock.isPlaying.value;
    return (
      <WelcomePage
        log={isAnswered ? log : undefined}
        onSend={card.cell.origin.value.waitsForRun ? undefined : send}
      />
    );
  };
  welcome.replaceChildren();
  render(<Welcome />, welcome);
}

export function connectTrip(runs: ChapterRuns, playback: ChapterPlayback, reading: ChapterReading): void {
  const trip = document.querySelector('.pod-trip');
  if (!trip) return;

  const play = (moment?: number): void => {
    reading.use(trip);
    if (moment === undefined) playback.play();
    else playback.playRange({ from: moment - 1, to: moment });
    announce(describeAt(runs.shown.peek(), moment).replaceAll('`', ''));
  };
  // The rows of the last trip keep their room until the next one has run, so that the text below stays in place.
  effect(() => {
    trip.ariaBusy = runs.trip.value ? null : 'true';
    if (!runs.trip.value) return;
    const moment = runs.shown.value.kind === 'trip' ? playback.current.value : undefined;
    render(<PodTrip trip={runs.trip.value} moment={moment} onPlay={play} />, trip);
  });
}
