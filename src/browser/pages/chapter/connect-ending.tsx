/** Connects the parts that end the chapters: nginx's welcome page, and its trip through the reader's files. */
import { batch, effect, type ReadonlySignal } from '@preact/signals';
import { render, type VNode } from 'preact';
import { CURL } from '../../../explain/chapters/definitions/commands.ts';
import type { Trip } from '../../../explain/chapters/trip.ts';
import { announce } from '../../base/dom/announce.ts';
import { describeAt } from './chapter-picture.tsx';
import type { ChapterPlayback } from './chapter-playback.ts';
import type { UseSection } from './follow-chapter.ts';
import type { PageModel } from './page-model.ts';
import { PodTrip } from './pod-trip.tsx';
import { WelcomePage } from './welcome-page.tsx';

/** @param type adds a command to the reader's own */
export function connectWelcomePage(
  model: PageModel,
  playback: ChapterPlayback,
  use: UseSection,
  type: (lines: readonly string[]) => void,
): void {
  const welcome = document.querySelector('.welcome-page');
  if (!welcome) return;

  const finished = model.select(({ runs }) => runs);
  const send = (): void =>
    batch(() => {
      type([CURL]);
      use(welcome);
    });
  const Welcome = (): VNode => {
    const { card, draft } = finished.value;
    const { log, isOld } = card.own;
    const wasSent = log.commands.slice(model.book.chapter.commands.length).some(({ line }) => line === CURL);
    const isAnswered = wasSent && !isOld && !playback.clock.isPlaying.value;
    return (
      <WelcomePage log={isAnswered ? log : undefined} onSend={draft === 'waits for Run' ? undefined : send} />
    );
  };
  welcome.replaceChildren();
  render(<Welcome />, welcome);
}

export function connectTrip(
  model: PageModel,
  playback: ChapterPlayback,
  use: UseSection,
  latest: ReadonlySignal<Trip | undefined>,
): void {
  const trip = document.querySelector('.pod-trip');
  if (!trip) return;

  const play = (moment?: number): void => {
    use(trip);
    playback.release();
    if (moment === undefined) playback.play();
    else playback.playRange({ from: moment - 1, to: moment });
    announce(describeAt(model.shown.peek(), moment).replaceAll('`', ''));
  };
  // The rows of the last trip keep their room until the next one has run, so that the text below stays in place.
  effect(() => {
    trip.ariaBusy = latest.value ? null : 'true';
    if (!latest.value) return;
    const moment = model.shown.value.kind === 'trip' ? playback.current.value : undefined;
    render(<PodTrip trip={latest.value} moment={moment} onPlay={play} />, trip);
  });
}
