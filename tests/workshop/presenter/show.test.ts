import { signal } from '@preact/signals';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Slideshow } from '../../../src/workshop/presenter/show.ts';
import {
  createInitialState,
  elapsedMs,
  minutesLate,
  secondsLeft,
} from '../../../src/workshop/presenter/show-state.ts';
import { describeNextSlide, momentOf } from '../../../src/workshop/presenter/slide-info.ts';
import { SMALL_AGENDA, smallCatalog } from '../agenda/small-catalog.ts';

let show: Slideshow;
const wait = (minutes: number): void => void vi.setSystemTime(Date.now() + minutes * 60_000);
const minutesLeft = (): number => secondsLeft(show.state, show.agenda, Date.now()) / 60;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const state = signal(createInitialState('short'));
  show = new Slideshow(signal(smallCatalog), {
    get value() {
      return state.value;
    },
    change: (changed) => void (state.value = changed(state.peek())),
  });
});
afterEach(() => void vi.useRealTimers());

test('Next goes through every slide and says where it leads, and Back undoes each one', () => {
  const seen = [];
  for (let slide = show.move(1); slide; slide = show.move(1))
    seen.push([describeNextSlide(show.agenda, slide), Object.values(momentOf(show.agenda, slide)).join(' ')]);
  expect(seen).toEqual([
    ['Why node-1?', 'step score'],
    ['Winner', 'step score'],
    ['What if node-1 is busy?', 'step score'],
    ['Fill node-1', 'step score'],
    ['Why “created”?', 'question created true'],
    ['Show the votes', 'question created true'],
    ['Show the answer', 'question created false'],
    ['Write a webhook', 'task workbench/mutate'],
    ['Write a Score plugin', 'task contest'],
    ['Compare the bills', 'task contest'],
    ['The finale', 'finale'],
    ['Show the final ranking', 'pause'],
    ['Reveal 3rd place', 'pause'],
    ['Reveal 2nd place', 'pause'],
    ['Reveal 1st place', 'pause'],
    ['Take it home', 'end'],
  ]);
  for (const _ of seen) show.move(-1);
  expect(show.slide.kind).toBe('join');
});

test('Next closes an overlay before it moves', () => {
  show.move(1);
  show.toggleOverlay('answer');
  expect(show.state.overlay).toBeUndefined();
  show.toggleOverlay('code');
  expect(show.state.overlay).toEqual({ kind: 'code', path: '3-handoff/score/#projector/steps/score.ts' });
  expect(show.move(1)).toBeUndefined();
  expect(show.state).toMatchObject({ row: 1, part: 0, overlay: undefined });
});

test('Next turns the pages of a long answer, and then closes it', () => {
  show.goTo({ row: 3, part: 0 });
  show.toggleOverlay('answer');
  show.move(1);
  expect(show.state.overlay).toEqual({ kind: 'answer', page: 1 });
  show.move(1);
  expect(show.state).toMatchObject({ row: 3, part: 0, overlay: undefined });
});

test('the clock starts on time with the first Next, can be paused, and moves no slide', () => {
  wait(30);
  show.move(1);
  expect(elapsedMs(show.state, Date.now())).toBe(4 * 60_000);
  wait(8);
  show.toggleClock();
  wait(60);
  expect(minutesLate(show.state, show.agenda, Date.now())).toBe(3);
  expect(show.slide).toMatchObject({ row: 1, part: 0 });
  show.goTo({ row: 4, part: 0 });
  expect(minutesLate(show.state, show.agenda, Date.now())).toBe(-10);
});

test('a task keeps its time and its hints when you leave it and come back', () => {
  show.move(1);
  wait(1);
  show.goTo({ row: 3, part: 0 });
  expect(secondsLeft(show.state, show.agenda, Date.now() - 900)).toBe(600);
  wait(4);
  show.addMinutes();
  for (let press = 0; press < 3; press++) show.revealHint();
  show.move(1);
  wait(1);
  expect([minutesLeft(), show.hintsShown]).toEqual([9, 0]);
  show.move(-1);
  expect([minutesLeft(), show.hintsShown]).toEqual([8, 2]);
  wait(20);
  expect(minutesLeft()).toBe(0);
});

test('an edit that removes an earlier row keeps the slide', () => {
  show.goTo({ row: 2, part: 1 });
  show.setAgendaText(show.file, SMALL_AGENDA.replace(/.*show: score.*\n/, ''));
  expect(show.slide).toMatchObject({ kind: 'votes', row: 1 });
});

test('an edit that removes the current row goes to the last slide, and survives starting over', () => {
  show.goTo({ row: 5, part: 1 });
  show.setAgendaText(show.file, SMALL_AGENDA.split('\n').slice(0, 5).join('\n'));
  expect(show.slide.kind).toBe('end');
  show.start('short');
  expect(show.agenda.rows).toHaveLength(3);
  show.setAgendaText(show.file, SMALL_AGENDA);
  expect(show.state.edited).toEqual({});
});
