/** The stops that a chapter's `<Cue>`s name. Each matches the event that its passage describes. */
import type { ChapterEvent, ChapterLog, Sender } from '../../compact/chapters/chapter-log.ts';
import type { KubeObject } from '../../compact/objects.ts';
import { type ChapterFile, CURL } from './chapters.ts';
import { type EventOf, rowsOf } from './cluster-at.ts';
import type { Shot } from './shot.ts';

type Matcher = (event: ChapterEvent) => boolean;

export interface ChapterStop {
  /** Matches the event at which the picture rests. Without one, it rests at the start of the run. */
  readonly at?: Matcher;
  /** Matches the first event to play, if the passage is about several. */
  readonly from?: Matcher;
  /** Matches an earlier event that the passage takes for granted. */
  readonly needs?: Matcher;
  readonly shot: Shot;
  /** A command that the passage asks for. Once the reader has sent it, the passage shows their own run. */
  readonly asksFor?: string;
}

/** The part of a run that the picture plays, between two moments. */
export interface MomentRange {
  readonly from: number;
  readonly to: number;
}

const happens =
  <Type extends ChapterEvent['type']>(type: Type, fields: Partial<EventOf<Type>>): Matcher =>
  (event) =>
    event.type === type && Object.entries(fields).every(([key, value]) => Reflect.get(event, key) === value);

const writes =
  (part: Sender['part'], pod: string, test: (stored: KubeObject) => boolean = () => true): Matcher =>
  (event) =>
    event.type === 'stored' &&
    event.by.part === part &&
    event.object.metadata.name === pod &&
    test(event.object);

const reaches =
  (part: Sender['part'], pod: string): Matcher =>
  (event) =>
    event.type === 'watched' && event.to.part === part && event.pod === pod;

const runtime =
  (action: EventOf<'runtime'>['action'], pod = 'nginx'): Matcher =>
  (event) =>
    event.type === 'runtime' && event.action === action && event.pod === pod && !event.refusal;

const sent = (pod: string): Matcher => happens('sent', { pod });
const isOnNode1 = ({ spec }: KubeObject): boolean => spec?.nodeName === 'node-1';
const isRunning = ({ status }: KubeObject): boolean => status?.phase === 'Running';
const NO_ADDRESS: ChapterStop = { at: happens('curl', { result: 'no-address' }), shot: 'whole' };

export const chapterStops: Readonly<Record<ChapterFile, Readonly<Record<string, ChapterStop>>>> = {
  'run.ts': {
    'The Pod': { shot: 'kubectl' },
    'The request': { from: sent('nginx'), at: writes('kubectl', 'nginx'), shot: 'kubectl' },
    'Idle nodes': NO_ADDRESS,
    'So far': { at: writes('kubectl', 'nginx'), shot: 'whole' },
  },
  'admission.ts': {
    Mutate: { from: sent('nginx'), at: happens('mutated', { pod: 'nginx' }), shot: 'admission' },
    Validate: {
      from: sent('miner'),
      at: happens('rejected', { pod: 'miner', at: 'validate' }),
      shot: 'admission',
    },
    'A gap in the rule': { from: sent('helper'), at: writes('kubectl', 'helper'), shot: 'admission' },
    'So far': NO_ADDRESS,
  },
  'scheduler.ts': {
    'The watch': { at: reaches('scheduler', 'nginx'), shot: 'scheduler' },
    'The scores': { at: happens('scored', { pod: 'nginx' }), shot: 'scheduler' },
    'The binding': { at: writes('scheduler', 'nginx', isOnNode1), shot: 'scheduler' },
    'The idle SSD': {
      from: reaches('scheduler', 'redis'),
      at: writes('scheduler', 'redis', isOnNode1),
      shot: 'scheduler',
    },
    'So far': { ...NO_ADDRESS, needs: writes('scheduler', 'nginx') },
  },
  'sync.ts': {
    'The selector': { at: reaches('kubelet', 'nginx'), shot: 'whole' },
    'The sandbox': { at: runtime('sandbox'), shot: 'node of nginx' },
    'The image': { at: runtime('pull'), shot: 'node of nginx' },
    'The container': { at: runtime('create'), shot: 'node of nginx' },
    'The report': { at: writes('kubelet', 'nginx'), shot: 'whole' },
    'A deleted Pod': {
      from: runtime('sandbox', 'blog'),
      at: happens('watched', { pod: 'blog', change: 'DELETED' }),
      shot: 'node of blog',
    },
    'So far': { at: happens('curl', { result: 'refused' }), shot: 'whole' },
  },
  'report.ts': {
    'The start': { at: runtime('start'), shot: 'node of nginx' },
    'The report': { at: writes('kubelet', 'nginx', isRunning), shot: 'whole' },
    'Your request': { at: writes('kubelet', 'redis', isRunning), shot: 'whole', asksFor: CURL },
  },
};

/** Finds a stop in a run. Returns undefined if one of its events didn't happen. */
export function findStop(
  log: ChapterLog,
  { at, from = at, needs = at }: ChapterStop,
): MomentRange | undefined {
  if (!at) return { from: 0, to: 0 };
  const indexes = [from, at, needs].map((matches) =>
    rowsOf(log).findIndex(({ event }) => event && matches?.(event)),
  );
  const [first = 0, last = 0] = indexes;
  return indexes.includes(-1) ? undefined : { from: first, to: last + 1 };
}
