/** Where things are in step 6's drawing, and how far each request has come. */
import { between, ease, eased } from '../../../clock/motion.ts';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { type Spot, slot } from '../../kit/place.tsx';
import { askedIn, type Facts, type Question } from './facts.ts';

/** The API server stands on this line, behind the wall. */
export const YARD = 58;
export const WALL = { top: 74, bottom: 180 };
export const FLOOR = 320;
/** A request goes to the first door on the outer lane, and past the doors on the inner one. */
export const LANES = { inner: 218, outer: 246 };

/** A request's way: from its sender to the wall, along it, and through the door that opens. */
export interface Trip {
  readonly question: Question;
  readonly home: number;
  readonly toDoors: readonly Spot[];
  readonly alongDoors: readonly Spot[];
  readonly inside: readonly Spot[];
  /** How far it has come on each of the three. */
  readonly shares: readonly [number, number, number];
  /** How many doors it has left behind. It waits a little at each. */
  readonly passed: number;
  /** From 0 to 1, while the last door compares the request with what it knows. */
  readonly judged: number;
  /** From 0 to 1, where the next request has taken over. */
  readonly faded: number;
}

export interface Plan {
  readonly doors: readonly number[];
  /** The left edge of the sheets that a door reads. The senders stand next to them. */
  readonly sheets: number;
  readonly trips: readonly Trip[];
}

export function planOf({ facts: { asked, create, kubelet }, progress, width }: DrawingProps<Facts>): Plan {
  const doors = asked.answers.map((_, index, all) => slot(index, all.length, 8, width - 8));
  const [first = 0] = doors;
  const [left, middle, sheets] = width === WIDE ? [first, 150, 204] : [26, 76, 106];
  const homeOf = ({ user, node }: Question): number => {
    if (user === (create ?? asked).user) return create ? left : first;
    return node !== undefined && user === (kubelet ?? asked).user ? width - 126 : middle;
  };
  const tripOf = (question: Question, [sent, tried, answered]: Trip['shares'], faded: number): Trip => {
    const home = homeOf(question);
    const last = Math.max(0, askedIn(question).length - 1);
    const end = doors[last] ?? first;
    const passed = Math.floor(tried * last) + eased((tried * last) % 1, 0.5, 1);
    const side = end < width / 2 ? -1 : 1;
    return {
      question,
      home,
      toDoors: [
        [home, FLOOR - 60],
        [home, LANES.outer],
        [first, LANES.outer],
        [first, LANES.inner],
      ],
      alongDoors: [
        [first, LANES.inner],
        [end, LANES.inner],
      ],
      inside: [
        [end, LANES.inner],
        [end, YARD + 4],
        [width / 2 + 28 * side, YARD + 4],
      ],
      shares: [ease(sent), last && passed / last, question.isAllowed ? eased(answered, 0.65, 1) : 0],
      passed,
      judged: between(answered, 0, 0.65),
      faded,
    };
  };
  const inOneMove = (share: number): Trip['shares'] => [
    between(share, 0, 0.15),
    between(share, 0.15, 0.45),
    between(share, 0.45, 1),
  ];
  const ask = progress('Ask');
  const trips = [
    create && tripOf(create, inOneMove(progress('Pod')), between(progress('Kubelet') + ask, 0, 0.25)),
    kubelet && tripOf(kubelet, inOneMove(between(progress('Kubelet'), 0.25, 1)), between(ask, 0, 0.25)),
    tripOf(asked, [between(ask, 0.25, 1), progress('Doors'), progress('Answer')], 0),
  ].filter((trip) => !!trip);
  return { doors, sheets, trips };
}
