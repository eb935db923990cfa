/** Where things are in step 6's drawing, and how far each request has come. */
import { between, eased } from '../../../clock/motion.ts';
import type { DrawingProps } from '../../close-up.ts';
import { type Spot, slot } from '../../kit/place.tsx';
import { deciderOf, type Facts, isAboutPods, type Question } from './facts.ts';

export const SHELF = 66;
export const WALL = { top: 88, bottom: 188 };
export const FLOOR = 316;
/** The doors leave this much of the wall on the right, where a refused request ends up. */
export const DEAD_END = 62;
/** A request goes to the first door on the outer lane, and past the doors on the inner one. */
const LANES = { inner: WALL.bottom + 16, outer: WALL.bottom + 42 };

/** A request's way: from its sender to the wall, along it, and through the door that opens. */
export interface Trip {
  readonly question: Question;
  readonly home: number;
  readonly toDoors: readonly Spot[];
  readonly alongDoors: readonly Spot[];
  readonly inside: readonly Spot[];
  /** How far it has come on each of the three. */
  readonly shares: readonly [number, number, number];
  /** From 0 at the first door to 1 at the last one that it tries. */
  readonly tried: number;
  /** From 0 to 1, where the next request has taken over. */
  readonly faded: number;
}

export interface Plan {
  readonly doors: readonly number[];
  readonly podSpot: Spot;
  readonly secretSpot: Spot;
  readonly trips: readonly Trip[];
}

export function planOf({ facts: { asked, create, kubelet }, progress, width }: DrawingProps<Facts>): Plan {
  const doors = asked.answers.map((_, index, all) => slot(index, all.length, 14, width - DEAD_END));
  const [podSpot, secretSpot]: [Spot, Spot] = [
    [doors.at(-1) ?? 0, SHELF],
    [doors[1] ?? 0, SHELF - 8],
  ];
  const [left, middle, right] = [doors[0] ?? 0, width * 0.46, width - 126];
  const homeOf = ({ user, node }: Question): number => {
    if (user === (create ?? asked).user) return left;
    return node !== undefined && user === (kubelet ?? asked).user ? right : middle;
  };
  const tripOf = (question: Question, shares: Trip['shares'], faded: number): Trip => {
    const [home, y] = [homeOf(question), LANES.inner];
    const decider = deciderOf(question);
    const end = (decider && doors[question.answers.indexOf(decider)]) ?? width - DEAD_END / 2 - 6;
    const [x] = create && isAboutPods(question) ? podSpot : secretSpot;
    const lead = home - left + LANES.outer - y;
    return {
      question,
      home,
      toDoors: [
        [home, FLOOR - 62],
        [home, LANES.outer],
      ],
      alongDoors: [
        [home, LANES.outer],
        ...(home === left ? [] : [[left, LANES.outer] as const]),
        [left, y],
        ...(end === left ? [] : [[end, y] as const]),
      ],
      inside: question.isAllowed
        ? [
            [end, y],
            [end, SHELF + 12],
            [x, SHELF + 12],
            [x, SHELF + (question === create ? 0 : 8)],
          ]
        : [],
      shares,
      tried: between(shares[1], Math.min(0.8, lead / (lead + end - left)), 1),
      faded,
    };
  };
  const thirds = (share: number): Trip['shares'] => [
    between(share, 0, 0.25),
    between(share, 0.25, 0.6),
    between(share, 0.6, 1),
  ];
  const [ask, answer] = [progress('Ask'), progress('Answer')];
  const trips = [
    create && tripOf(create, thirds(progress('Pod')), between(progress('Kubelet') + ask, 0, 0.3)),
    kubelet && tripOf(kubelet, thirds(between(progress('Kubelet'), 0.25, 1)), between(ask, 0, 0.3)),
    tripOf(asked, [eased(ask, 0.2, 1), between(answer, 0, 0.6), between(answer, 0.6, 1)], 0),
  ].filter((trip) => !!trip);
  return { doors, podSpot, secretSpot, trips };
}
