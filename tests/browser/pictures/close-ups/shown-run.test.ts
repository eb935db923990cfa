/**
 * A model-based test of which run a step's picture shows. A simulated reader scrolls, presses what-if
 * buttons, edits and types commands at random, and each action checks what they'd expect to see.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  controlledPart,
  INITIAL_SHOWN_RUN,
  type PagePart,
  reduce,
  type ShownRunAction,
  shouldKeepCluster,
  shownPart,
  showsCommandsOf,
  type TerminalCluster,
  whatIfPart,
} from '../../../../src/browser/pictures/close-ups/shown-run.ts';

const WHAT_IFS = [whatIfPart(0), whatIfPart(1)];
const PARTS: readonly PagePart[] = ['#opening', ...WHAT_IFS, 'card', '#ending'];

/** The simulated reader, who tracks what they've done independently of the reducer. */
class Reader {
  shown = INITIAL_SHOWN_RUN;
  isAtProjector = false;
  /** The parts of the page that the reader has scrolled to or clicked in, and can still see. */
  textInView: PagePart[] = ['#opening'];
  cluster: TerminalCluster | undefined;

  get picture(): PagePart {
    return shownPart(this.shown);
  }

  get partsWithCommands(): PagePart[] {
    return PARTS.filter((part) => showsCommandsOf(this.shown, part));
  }

  do(action: ShownRunAction): void {
    this.shown = reduce(Object.freeze(this.shown), action);
  }

  run(part: PagePart | undefined): void {
    this.cluster = { part, isChanged: false, isReaders: true };
  }
}

type Pick = <Item>(items: readonly Item[]) => Item;

const moves: Readonly<Record<string, (reader: Reader, pick: Pick) => void>> = {
  'scrolls on'(reader, pick) {
    if (reader.isAtProjector) return;
    const [to, distance] = [pick(PARTS), pick([-900, -25, 25, 900])];
    reader.do({ type: 'scrolled', to, distance, isUsedBelow: distance < 0 && pick([true, false]) });
    reader.textInView = [to];
    expect(reader.picture, 'the picture belongs to the text next to it').toBe(to);
    expect(reader.partsWithCommands).toEqual([]);
  },
  'presses a what-if'(reader, pick) {
    const part = pick(WHAT_IFS);
    reader.do({ type: 'used', part });
    reader.textInView.push(part);
    expect([reader.picture, reader.partsWithCommands]).toEqual([part, []]);
    expect(controlledPart(reader.shown)).toBe(reader.isAtProjector ? 'card' : part);
  },
  'edits the card'(reader) {
    reader.do({ type: 'used', part: 'card' });
    reader.run('card');
    expect([reader.picture, controlledPart(reader.shown)]).toEqual(['card', 'card']);
  },
  'edits the card, and slips or scrolls down to it'(reader, pick) {
    reader.do({ type: 'used', part: 'card' });
    reader.run('card');
    const [to, distance] = [pick(PARTS), pick([-24, 0, 24, 200])];
    reader.do({ type: 'scrolled', to, distance, isUsedBelow: distance === 200 });
    reader.textInView.push(to);
    expect(reader.picture, 'their change stays in the picture').toBe('card');
  },
  'moves a control'(reader) {
    const [before, edited] = [reader.picture, controlledPart(reader.shown)];
    reader.do({ type: 'moved a control' });
    reader.run(edited);
    expect(reader.picture, 'they see what the control did').toBe(edited);
    if (edited === 'card') return;
    expect([reader.isAtProjector, edited], 'a copy only changes in front of them').toEqual([false, before]);
    expect(reader.textInView, 'a copy only changes next to its text').toContain(edited);
    expect(edited, 'the ending keeps the book’s run').not.toBe('#ending');
  },
  'runs an exercise': (reader) => reader.run(undefined),
  'types a command'(reader, pick) {
    const [{ cluster, picture }, edited] = [reader, controlledPart(reader.shown)];
    const stays = cluster !== undefined && shouldKeepCluster(reader.shown, cluster);
    if (cluster?.isChanged) expect(stays, 'what they created is still there').toBe(true);
    else if (cluster && !cluster.part) expect(stays, 'the exercise gets its commands').toBe(true);
    else if (cluster?.part === 'card' && cluster.isReaders)
      expect(stays, 'only a what-if comes before their own program').toBe(!WHAT_IFS.includes(picture));
    else expect(stays, 'it goes to the run in the picture').toBe(cluster?.part === picture);

    const answering = stays ? cluster : { part: picture, isChanged: false, isReaders: false };
    reader.cluster = { ...answering, isChanged: answering.isChanged || pick([true, false, false]) };
    if (!answering.part) return;
    reader.do({ type: 'answered', part: answering.part });
    expect([reader.picture, reader.partsWithCommands]).toEqual([answering.part, [answering.part]]);
    expect(controlledPart(reader.shown)).toBe(answering.part === picture ? edited : 'card');
  },
  'opens or leaves the projector'(reader, pick) {
    const part = reader.isAtProjector ? undefined : pick(['card', '#ending'] as const);
    reader.isAtProjector = !reader.isAtProjector;
    reader.do({ type: 'projected', part });
    if (!part) return;
    reader.do({ type: 'scrolled', to: pick(PARTS), distance: 900, isUsedBelow: false });
    expect(reader.picture, 'the projector has no text to follow').toBe(part);
  },
};

test('the picture shows the expected run after any sequence of actions', async () => {
  const lists = fc.array(fc.constantFrom(...Object.keys(moves)), { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(lists, fc.gen(), (names, generate) => {
      const pick: Pick = (items) => generate(fc.constantFrom, ...items) as (typeof items)[number];
      const reader = new Reader();
      expect(reader.picture).toBe('#opening');
      for (const name of names) moves[name]?.(reader, pick);
    }),
    { seed: 1, numRuns: 200 },
  );
});

test('controls still edit the reader’s program after commands are sent to an off-screen what-if', () => {
  const answered: ShownRunAction = { type: 'answered', part: whatIfPart(0) };
  const shown = [answered, answered].reduce(reduce, INITIAL_SHOWN_RUN);
  expect([shownPart(shown), controlledPart(shown)]).toEqual([whatIfPart(0), 'card']);
});
