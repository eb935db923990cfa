import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/authentication.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { runCell } from '../../../content/run-cell.ts';
import { draw, play } from './play.ts';

const account = 'system:serviceaccount:default:default';

test.each([
  [{}, 'valid', 'none', 'kubernetes-admin'],
  [{ name: 'jane', user: 'both' }, 'valid', 'not checked', 'jane'],
  [{ issuer: 'me' }, 'unknown authority', 'none', '401 Unauthorized'],
  [{ issuer: 'me', user: 'both' }, 'unknown authority', 'valid', account],
  [{ user: 'guest' }, undefined, 'none', 'system:anonymous'],
])(
  'with %j, the certificate is %s, the token is %s, and the picture says %s',
  async (settings, verdict, token, name) => {
    const { facts, text, at } = await play(closeUp, settings);
    expect([facts.certificate?.verdict, facts.token]).toEqual([verdict, token]);
    const answer = facts.user ? ` user ${name} ` : name;
    expect(text).toContain(answer);
    expect(at('Signature').text).not.toContain(answer);
  },
);

test('a token sent with a valid certificate isn’t checked, and the goal gives a hint', async () => {
  const { at, hint } = await play(closeUp, { user: 'both' }, 1);
  expect(at('Token').caption).toBe('The certificate passed, so the token isn’t checked.');
  expect(hint).toBe('When would the token get a turn?');
});

test('the reader can pick any client of a run to draw, and the trace never contains a token’s text', async () => {
  const run = await runCell('evidence/callers.ts');
  expect(draw(closeUp, run).scene.subjects).toEqual([
    'yours: certificate → jane',
    'yours: certificate (unknown authority) → 401',
    'yours: certificate (expired) → 401',
    `yours: token → ${account}`,
    'yours: token → 401',
    `yours: certificate (unknown authority) and token → ${account}`,
    'yours: no credentials → system:anonymous',
  ]);
  expect(draw(closeUp, run).scene.subject).toBe('yours: no credentials → system:anonymous');
  expect(draw(closeUp, run, { subject: 'yours: token → 401' }).facts.token).toBe('invalid');
  expect(JSON.stringify(run.events)).not.toContain('let-me-in');
});

test.each([
  { user: 'robot' },
  codeSolution({}, ['{ client-certificate: me.crt, client-key: me.key }', '{ tokenFile: robot.token }']),
  codeSolution(
    {},
    ['--image nginx', '--image nginx --user robot'],
    ['auth whoami', 'auth whoami --user robot'],
  ),
])(
  'any way of sending the token meets the first task, whose finding explains the 403 (%#)',
  async (solution) => {
    expect((await play(closeUp, solution)).finding).toMatch(/^A token gives you a name.*isn’t allowed/);
  },
);

test.each([
  [{ user: 'both' }, 'You still send a valid certificate'],
  [{ user: 'guest' }, 'as anonymous, without logging in'],
  [{ issuer: 'me' }, 'That didn’t get you a name'],
])('with %j, the first task’s hint says “%s”', async (settings, hint) => {
  expect((await play(closeUp, settings)).hint).toContain(hint);
});

test('if the context names a user that doesn’t exist, the picture says why kubectl stops', async () => {
  expect((await play(closeUp, { user: 'robt' })).scene.stopped).toBe(
    'kubectl finds no credentials for the user of the context test, so it stops.',
  );
});
