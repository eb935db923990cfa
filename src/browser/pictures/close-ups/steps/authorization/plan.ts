/**
 * Computes the layout of the authorization picture (step 6), and each request's progress. Each authorizer is
 * drawn as a door in a wall.
 */
import { between, ease, eased } from '../../../clock/motion.ts';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { type Spot, slot } from '../../kit/place.tsx';
import { type AccessCheck, consultedAuthorizers, type Facts } from './facts.ts';

/** The y coordinate of the API server's base, behind the wall. */
export const YARD = 58;
export const WALL = { top: 74, bottom: 180 };
export const FLOOR = 320;
/**
 * The y coordinates of the lanes. A request takes the outer one to the first door, and the inner one from
 * door to door.
 */
export const LANES = { inner: 218, outer: 246 };

/** A request's path: from its sender to the wall, along the wall, and through the door that opens. */
export interface Trip {
  readonly question: AccessCheck;
  readonly senderX: number;
  readonly toDoors: readonly Spot[];
  readonly alongDoors: readonly Spot[];
  readonly inside: readonly Spot[];
  /** The progress along `toDoors`, `alongDoors` and `inside`, each from 0 to 1. */
  readonly shares: readonly [number, number, number];
  /** How many doors the request has passed. It's fractional while the request moves between two. */
  readonly passed: number;
  /** The progress of the last authorizer's check, from 0 to 1. */
  readonly judged: number;
  /** How far the request has faded out to make room for the next one, from 0 to 1. */
  readonly faded: number;
}

export interface AuthorizationLayout {
  readonly doors: readonly number[];
  /**
   * The left edge of the panels that show the RoleBinding and the Role. The senders are drawn beside them.
   */
  readonly sheets: number;
  readonly trips: readonly Trip[];
}

export function computeLayout({
  facts: { asked, create, kubelet },
  progress,
  width,
}: DrawingProps<Facts>): AuthorizationLayout {
  const doors = asked.answers.map((_, index, all) => slot(index, all.length, 8, width - 8));
  const [first = 0] = doors;
  const [left, middle, sheets] = width === WIDE ? [first, 150, 204] : [26, 76, 106];
  const senderXOf = ({ user, node }: AccessCheck): number => {
    if (user === (create ?? asked).user) return create ? left : first;
    return node !== undefined && user === (kubelet ?? asked).user ? width - 126 : middle;
  };
  const tripOf = (question: AccessCheck, [sent, tried, answered]: Trip['shares'], faded: number): Trip => {
    const home = senderXOf(question);
    const last = Math.max(0, consultedAuthorizers(question).length - 1);
    const end = doors[last] ?? first;
    const passed = Math.floor(tried * last) + eased((tried * last) % 1, 0.5, 1);
    const side = end < width / 2 ? -1 : 1;
    return {
      question,
      senderX: home,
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
