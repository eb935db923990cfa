/** The camera and labels for the story's first three scenes, from kubectl to etcd. */

import { formatCount } from '../../../../explain/wording/format-count.ts';
import { shifted } from '../../shapes/projection.ts';
import { blockCorners } from '../camera.ts';
import type { Label } from '../labels.ts';
import { DECK, ETCD, GATES, TOWER } from '../layout.ts';
import { signAt, WEBHOOK } from '../scenery/api-server.tsx';
import type { Cast } from './cast.ts';
import { CHECKED_U, originalAt } from './control-plane.ts';
import { type Direction, type SceneContext, serverLabel, verdictLabel } from './direction.ts';

const kindOf = ({ story }: Cast): string => story.documents[story.followed]?.kind ?? 'document';

export function send(context: SceneContext): Direction {
  const { cast, moment } = context;
  return {
    shot: [...blockCorners([-316, -66, -20], 180, 134), [-160, -50, 135], [90, 60, 0], [80, 0, 130]],
    focus: ['kubectl', 'server'],
    hasCard: true,
    labels: [
      { tone: 'kubectl', text: 'your laptop', at: [-250, 78, -24], offset: [40, 20], look: 'plain' },
      {
        ...serverLabel,
        ...(context.state.stopped.has('server') && { tone: 'reader', note: 'stopped', look: 'loud' }),
        at: [44, -56, 90],
        offset: [-70, -50],
      },
      moment.share('build') >= 1 && {
        tone: 'kubectl',
        text: `the ${kindOf(cast)}`,
        note: 'a text document',
        at: [originalAt(cast, moment), 0, 68],
        offset: [-14, -64],
        look: 'loud',
      },
      moment.share('send') > 0.5 && {
        tone: 'kubectl',
        text: 'POST',
        note: 'over HTTPS',
        at: [-110, 6, 0],
        offset: [44, 84],
      },
      verdictLabel(context, [-170, -46, 80], [150, -50], 'Nothing was sent.'),
    ],
  };
}

const questions = [
  ['Who are you?', 'authentication'],
  ['Are you allowed?', 'authorization'],
  ['Fill in the rest', 'defaults, admission'],
  ['Any mistakes?', 'validation'],
  ['Against a policy?', 'validating admission'],
] as const;

export function webhookLabel({ story: { passage, podPassage } }: Cast, isOwnPod: boolean): Label | undefined {
  const webhook = passage?.webhook ?? podPassage?.webhook;
  if (!webhook) return undefined;
  const added = webhook.added.length
    ? `adds ${formatCount(webhook.added.length, 'container')}`
    : 'changes the Pod';
  const does = { changed: added, unchanged: 'changes nothing', rejected: 'says no' }[webhook.outcome];
  return {
    tone: 'reader',
    text: 'your webhook',
    note: isOwnPod ? does : 'only wants Pods',
    at: shifted(WEBHOOK, -12, 17, 8),
    offset: [-6, 62],
  };
}

export function check(context: SceneContext): Direction {
  const { cast, moment, state } = context;
  const u = originalAt(cast, moment);
  const next = GATES.findIndex((gate) => u <= gate);
  return {
    shot: [
      [-10, -70, 0],
      [0, 100, 0],
      [-10, 0, 170],
      [TOWER + 50, 50, 0],
      [TOWER, 0, 180],
    ],
    focus: ['server'],
    hasCard: true,
    labels: [
      ...questions.map(([text, note], gate): Label => {
        const tone = gate === state.rejectingGate ? 'bad' : u > (GATES[gate] ?? 0) ? 'good' : 'server';
        return {
          tone,
          text,
          note,
          at: shifted(signAt(gate), 0, 0, 17),
          offset: [-62, -38],
          isMinor: gate !== next,
        };
      }),
      { ...serverLabel, isMinor: true },
      webhookLabel(cast, Boolean(cast.story.passage?.webhook)),
      moment.share('pass') >= 1 &&
        u === CHECKED_U && {
          tone: 'server',
          text: 'checked and filled in',
          at: [CHECKED_U, 14, DECK + 10],
          offset: [104, 104],
          look: 'loud',
        },
      verdictLabel(context, [u, 8, DECK + 8], [-30, 150], 'It’s never stored.'),
    ],
  };
}

export function store(context: SceneContext): Direction {
  const { cast, moment, state, scene } = context;
  const { etcd, passage } = cast.story;
  const isStuck = scene.state === 'stuck';
  const running = etcd.filter((_, member) => !state.stopped.has(`disk ${member}`)).length;
  if (moment.share('answer') >= 1 && !isStuck)
    state.movers.push({
      key: 'answered',
      at: [CHECKED_U - 4, 0, DECK],
      cargo: { shape: 'slip', tone: 'good' },
      size: 0.8,
    });
  return {
    shot: [
      [380, -60, 0],
      [400, 110, -30],
      [TOWER, 0, 150],
      [ETCD + 50, 140, 0],
      [ETCD, -130, 60],
      [ETCD, 0, 215],
    ],
    focus: ['server', 'etcd'],
    hasCard: true,
    labels: [
      serverLabel,
      {
        tone: 'server',
        text: 'etcd',
        note:
          running < etcd.length ? `${running} of ${etcd.length} running` : formatCount(etcd.length, 'member'),
        at: [ETCD - 10, 24 + 32 * Math.min(3, etcd.length), 6],
        offset: [6, 50],
        ...(running < etcd.length && { tone: 'reader', look: 'loud' }),
      },
      moment.share('save') > 0.66 && {
        tone: 'server',
        text: 'Stored',
        note: 'It stays here.',
        at: [ETCD + 24, 18, 140],
        offset: [84, -20],
        look: 'loud',
      },
      verdictLabel(context, [CHECKED_U, 8, DECK + 6], [60, 140], 'No majority, so it isn’t stored.'),
      moment.share('answer') > 0 &&
        !isStuck && {
          tone: 'good',
          text: passage?.status === 201 ? '201 Created' : '200 OK',
          note: 'goes back to kubectl',
          at: [CHECKED_U, 8, DECK + 6],
          offset: [60, 140],
        },
    ],
  };
}
