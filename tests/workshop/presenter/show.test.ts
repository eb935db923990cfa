import { signal } from '@preact/signals';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { elapsedMs, forecastEnd, secondsLeft } from '../../../src/workshop/presenter/schedule.ts';
import { Slideshow } from '../../../src/workshop/presenter/show.ts';
import { createInitialState } from '../../../src/workshop/presenter/show-state.ts';
import { describeNextSlide, momentOf } from '../../../src/workshop/presenter/slide-info.ts';
import { voteIdOf } from '../../../src/workshop/presenter/vote-id.ts';
import { withRows } from '../agenda/agenda-text.ts';
import { SMALL_AGENDA, smallCatalog } from '../agenda/small-catalog.ts';

let show: Slideshow;
const wait = (minutes: number): void => void vi.setSystemTime(Date.now() + minutes * 60_000);
const minutesLeft = (): number => secondsLeft(show.state, show.row, Date.now()) / 60;
const forecast = () => forecastEnd(show.state, show.agenda, Date.now());
/** Presses Next, and again if a task with time left asks for that. */
const next = () => show.move(1) ?? (show.isWaitingForSecondNext(Date.now()) ? show.move(1) : undefined);
const edit = (text: string): void => show.setAgendaText(show.file, text);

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

test('Next visits every slide with the expected label, and Back returns to the first', () => {
  const seen = [];
  for (let slide = next(); slide; slide = next())
    seen.push([describeNextSlide(show.agenda, slide), Object.values(momentOf(show)).join(' ')]);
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

test('Next closes an open overlay instead of changing the slide', () => {
  show.move(1);
  show.toggleOverlay('answer');
  expect(show.state.overlay).toBeUndefined();
  show.toggleOverlay('code');
  expect(show.state.overlay).toEqual({ kind: 'code', path: '3-handoff/score/#projector/steps/score.ts' });
  expect(show.move(1)).toBeUndefined();
  expect(show.state).toMatchObject({ row: 'step score', slide: 'stop 0', overlay: undefined });
});

test('the contest’s answer can’t be shown until the finale has revealed the winner', () => {
  show.goTo({ row: 4, part: 0 });
  for (const kind of ['ranking', 'last-call', 'ranking', 'podium', 'podium', 'podium']) {
    show.toggleOverlay('answer');
    expect(next()?.kind).toBe(kind);
  }
  show.toggleOverlay('answer');
  expect(show.answerPage(1)).toEqual({ kind: 'answer', page: 1 });
});

test('Next turns the pages of a long answer, and then closes it', () => {
  show.goTo({ row: 3, part: 0 });
  show.toggleOverlay('answer');
  show.move(1);
  expect(show.state.overlay).toEqual({ kind: 'answer', page: 1 });
  show.move(1);
  expect(show.state).toMatchObject({ row: 'task workbench/mutate', slide: 'task', overlay: undefined });
});

test('on a what-if’s slide, the code overlay opens that what-if’s program', () => {
  show.goTo({ row: 1, part: 3 });
  expect(show.overlayOf('code')).toMatchObject({
    path: '3-handoff/score/#projector/steps/score.ts/outcome/0',
  });
});

test('Back only returns to a question’s answer if that answer was the last slide shown in its row', () => {
  show.goTo({ row: 3, part: 0 });
  expect(show.move(-1)?.kind).toBe('question');
  while (show.row.kind === 'question') show.move(1);
  expect(show.move(-1)?.kind).toBe('answer');
});

describe('leaving a task', () => {
  beforeEach(() => show.goTo({ row: 3, part: 0 }));

  test('takes a second Next while it has time left', () => {
    expect([show.move(1), show.slide.row]).toEqual([undefined, 3]);
    expect(show.move(1)?.row).toBe(4);
    expect(show.isWaitingForSecondNext(Date.now())).toBe(false);
  });

  test.each([
    ['a minute has passed', () => wait(1)],
    ['Back was pressed', () => show.move(-1)],
  ])('takes two more presses if %s since the first', (_, interrupt) => {
    show.move(1);
    interrupt();
    expect([show.move(1), show.slide.row]).toEqual([undefined, 3]);
  });

  test('takes one Next once its time is up', () => {
    wait(10);
    expect(show.move(1)?.row).toBe(4);
  });

  test('isn’t what the contest’s practice ranking does, so only the Next after that one asks', () => {
    show.goTo({ row: 4, part: 0 });
    expect([show.move(1)?.kind, show.move(1), show.move(1)?.kind]).toEqual([
      'ranking',
      undefined,
      'last-call',
    ]);
  });
});

test('a quiz’s vote stays closed once its answer has been shown, until the instructor starts over', () => {
  show.goTo({ row: 2, part: 1 });
  show.move(-1);
  expect(momentOf(show)).toMatchObject({ isOpen: true });
  for (const by of [1, 1, -1, -1] as const) show.move(by);
  expect([show.slide.kind, momentOf(show)]).toMatchObject(['question', { isOpen: false }]);
  show.start('short');
  show.goTo({ row: 2, part: 0 });
  expect(momentOf(show)).toMatchObject({ isOpen: true });
});

test('Next unblanks a blank screen instead of changing the slide', () => {
  show.toggleBlank();
  expect([show.move(1), show.state.isBlank]).toEqual([undefined, false]);
});

test('the clock starts on schedule with the first Next, can be paused, and never changes the slide', () => {
  wait(30);
  show.move(1);
  expect(elapsedMs(show.state, Date.now())).toBe(4 * 60_000);
  wait(8);
  show.toggleClock();
  wait(60);
  expect(forecast().minutesLate).toBe(3);
  expect(show.slide).toMatchObject({ row: 1, part: 0 });
  show.goTo({ row: 4, part: 0 });
  expect(forecast().minutesLate).toBe(-10);
});

test('a task keeps its time and its hints when you leave it and come back', () => {
  show.move(1);
  wait(1);
  show.goTo({ row: 3, part: 0 });
  expect(secondsLeft(show.state, show.row, Date.now() - 900)).toBe(600);
  wait(4);
  show.addMinutes();
  for (let press = 0; press < 3; press++) show.revealHint();
  next();
  wait(1);
  expect([minutesLeft(), show.hintsShown]).toEqual([9, 0]);
  show.move(-1);
  expect([minutesLeft(), show.hintsShown]).toEqual([8, 2]);
  wait(20);
  expect(minutesLeft()).toBe(0);
});

test('deleting an earlier agenda row doesn’t change the current slide', () => {
  show.goTo({ row: 2, part: 1 });
  show.setAgendaText(show.file, SMALL_AGENDA.replace(/.*show: score.*\n/, ''));
  expect(show.slide).toMatchObject({ kind: 'votes', row: 1 });
});

test('a deleted row stays on screen until Next leaves it, and the edit survives restarting the slideshow', () => {
  show.goTo({ row: 5, part: 1 });
  show.setAgendaText(show.file, SMALL_AGENDA.split('\n').slice(0, 5).join('\n'));
  expect(show.slide.kind).toBe('ranking');
  while (show.row.kind === 'finale') show.move(1);
  expect(show.slide.kind).toBe('end');
  show.start('short');
  expect(show.agenda.rows).toHaveLength(3);
  show.setAgendaText(show.file, SMALL_AGENDA);
  expect(show.state.edited).toEqual({});
});

test('the current row stays current, with its hints, when it’s cut and pasted elsewhere', () => {
  const [line = ''] = /.*workbench.*\n/.exec(SMALL_AGENDA) ?? [];
  show.goTo({ row: 3, part: 0 });
  show.revealHint();
  edit(SMALL_AGENDA.replace(line, ''));
  edit(SMALL_AGENDA.replace(line, '') + line);
  expect([show.slide.row, show.row.key, show.hintsShown]).toEqual([5, 'task workbench/mutate', 1]);
});

test('the current agenda row stays current when an identical row is deleted, or when it’s reworded', () => {
  const coffee = '  - { say: Coffee, minutes: 5 }\n';
  edit(SMALL_AGENDA.replace('  - { ask', `${coffee}$&`) + coffee);
  show.goTo({ row: 7, part: 0 });
  edit(SMALL_AGENDA + coffee);
  expect(show.slide).toMatchObject({ row: 6, sentence: 'Coffee' });
  edit(SMALL_AGENDA + coffee.replace('Coffee', 'Tea'));
  expect(show.slide).toMatchObject({ row: 6, sentence: 'Tea' });
});

test('starting a task late delays the forecast end, and shortening the task reduces the delay', () => {
  show.goTo({ row: 2, part: 0 });
  wait(3 + 6);
  show.goTo({ row: 3, part: 0 });
  expect(forecast()).toMatchObject({ minutesLate: 6, endsAt: Date.now() + 25 * 60_000 });
  show.addMinutes(-1);
  expect([minutesLeft(), forecast().minutesLate]).toEqual([8, 4]);
  wait(30);
  show.addMinutes(-1);
  show.addMinutes();
  expect(minutesLeft()).toBe(2);
});

test('a late class is advised to skip just enough optional rows, and Next and Back then skip them', () => {
  edit(SMALL_AGENDA.replace(/created|contest/g, '$&, optional: true'));
  show.goTo({ row: 1, part: 3 });
  expect(forecast().rowsToSkip).toEqual([]);
  wait(5 + 3);
  expect(forecast().rowsToSkip).toMatchObject([{ key: 'question created' }]);
  show.setSkipped(forecast().rowsToSkip, true);
  expect(forecast()).toMatchObject({ minutesLate: 0, rowsToSkip: [] });
  expect([show.move(1)?.row, show.move(-1)?.row]).toEqual([3, 1]);
  show.goTo({ row: 2, part: 0 });
  expect(show.move(1)?.kind).toBe('votes');
});

describe('a custom question', () => {
  const quiz = '{ ask: Which?, choices: [x, y], answer: y, explanation: So., notes: Private., minutes: 1 }';
  const pause = '{ say: Coffee, minutes: 5 }';

  beforeEach(() => {
    edit(withRows(quiz, pause, quiz));
    show.goTo({ row: 3, part: 2 });
  });

  test('is sent to the class server without its notes', () => {
    expect(momentOf(show)).toEqual({
      kind: 'question',
      id: expect.stringMatching(/^custom\//),
      isOpen: false,
      custom: { title: 'Which?', choices: ['x', 'y'], answer: { right: 1, explanation: 'So.' } },
    });
  });

  test('stays on screen after it’s deleted, even if the next question is reworded', () => {
    const next = '{ ask: Next?, choices: [x, y], answer: x, minutes: 1 }';
    const moment = momentOf(show);
    for (const rows of [[quiz, next], [next], [next.replace('Next', 'Then')]])
      edit(withRows(quiz, pause, ...rows));
    expect(momentOf(show)).toEqual(moment);
  });

  test.each([
    ['it’s reworded', [quiz, pause, quiz.replace('Which', 'What')]],
    ['its answer is corrected', [quiz, pause, quiz.replace('answer: y', 'answer: x')]],
    ['an earlier copy is deleted', [pause, quiz]],
    ['a copy is pasted above it', [quiz, quiz, pause, quiz]],
  ])('keeps its slide and its own vote when %s', (_, rows) => {
    const id = voteIdOf(show.state, show.row.key);
    edit(withRows(...rows));
    expect(show.slide).toMatchObject({ kind: 'answer', row: rows.length });
    expect(show.agenda.rows.filter(({ key }) => voteIdOf(show.state, key) === id)).toEqual([show.row]);
  });

  test.each([
    ['its choices are edited', quiz.replace('[x', '[z')],
    [
      'another quiz with the same choices replaces it',
      '{ ask: Why?, choices: [x, y], answer: x, minutes: 1 }',
    ],
  ])('starts a new vote when %s', (_, row) => {
    const id = voteIdOf(show.state, show.row.key);
    for (const by of [-1, 1] as const) show.move(by);
    edit(withRows(quiz, pause, row));
    expect(show.slide).toMatchObject({ kind: 'question', row: 3 });
    expect(voteIdOf(show.state, show.row.key)).not.toBe(id);
    expect(momentOf(show)).toMatchObject({ isOpen: true });
  });
});
