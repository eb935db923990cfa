/** Tests what the verdict and the row say about the request that ends an edited run. */

import { fewThenSlow } from '@one-pod/simulator/internal/tests/soak.ts';
import { describe, expect, test } from 'vitest';
import { ofKind } from '../../../src/explain/questions/run.ts';
import { drawStep, editCard, followEdit, inWebhook, readPage } from './follow-edit.ts';

const DROP_SETGID = "nginx.securityContext = { capabilities: { drop: ['SETGID'] } };";
const NO_WORKERS = 'nginx doesn’t answer: it has no worker processes.';
const SETGID_ERROR = 'nginx’s log says: setgid(101) failed (1: Operation not permitted).';

const withConfig = (config: string): string =>
  `nginx.command = ['sh', '-c', "echo '${config}' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'"]`;

test('a ready nginx without workers doesn’t count as working, and the request stays out of its run', async () => {
  const page = await readPage(7, editCard(7, inWebhook(DROP_SETGID)));
  expect(page).toMatchObject({
    verdict: NO_WORKERS,
    row: ['21: It has fewer privileges', '23: It still counts as ready'],
    notes: [SETGID_ERROR],
  });
  expect((await drawStep(page, 23)).outlined).toEqual(['status']);
  expect(ofKind(page.edited.life.run.events, 'port.opened', 'traffic.sent')).toEqual([]);
});

const cases: readonly (readonly [line: string, verdict: string, note?: string])[] = [
  [withConfig('server { listen 8080; return 200; }'), 'nginx still runs on node-1. It answers on port 8080.'],
  [withConfig('server { listen 127.0.0.1:80; }'), 'nginx doesn’t answer: it only listens on localhost.'],
  [withConfig(''), 'nginx doesn’t answer: it doesn’t listen on any port.'],
  ["nginx.command = ['sleep', '3600']", 'nginx doesn’t answer: its container runs no web server.'],
  [
    "spec.volumes.push({ name: 'a' }); nginx.volumeMounts.push({ name: 'a', mountPath: '/usr/share/nginx/html' })",
    'nginx answers GET / with the error 403.',
    'nginx’s log says: directory index of "/usr/share/nginx/html/" is forbidden.',
  ],
  [
    'nginx.ports = [{ containerPort: 8080 }]',
    'nginx still runs on node-1. It answers on port 80.',
    'The Pod lists containerPort 8080, but that doesn’t decide where nginx listens.',
  ],
  [
    'nginx.readinessProbe = { httpGet: { port: 81 } }',
    'nginx isn’t ready: its readiness probe fails.',
    'nginx does answer on port 80, if you call its address directly.',
  ],
  [
    `${DROP_SETGID} nginx.readinessProbe = { httpGet: { port: 80 } }`,
    'nginx isn’t ready: its readiness probe fails.',
    NO_WORKERS,
  ],
  [
    `${DROP_SETGID} nginx.livenessProbe = { httpGet: { port: 80 } }`,
    'nginx is killed by its liveness probe.',
    SETGID_ERROR,
  ],
  [
    `${DROP_SETGID} spec.shareProcessNamespace = true; spec.containers.unshift({ name: 'a', image: 'team/a' })`,
    NO_WORKERS,
  ],
  ["nginx.image = 'redis'", 'Your Pod runs redis on node-1.'],
  ["nginx.image = 'team/nginx'", 'Your Pod runs a made-up image on node-1.'],
  [
    "nginx.image = 'docker.io/library/nginx'",
    'Your Pod runs docker.io/library/nginx on node-1. It answers on port 80.',
  ],
];

describe('the verdict says whether nginx answers, and claims nothing about other images', () => {
  for (const [some, options] of fewThenSlow(cases, (each) => each === cases[0]))
    test.for(some)('%s', options, async ([line, verdict, note]) => {
      const edit = await followEdit(7, inWebhook(line));
      expect(edit?.verdict).toBe(verdict);
      if (note) expect(edit?.notes).toContain(note);
    });
});

test('the verdict notices that step 18’s cable is unplugged', { tags: ['slow'] }, async () => {
  const edit = await followEdit(18, ['$cable up', '$cable down']);
  expect(edit?.verdict).toBe('nginx doesn’t answer: its node can’t reach its address.');
});
