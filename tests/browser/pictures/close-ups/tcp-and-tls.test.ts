import { expect, test } from 'vitest';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/tcp-and-tls.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { play, programOf } from './play.ts';

test.each([
  [{}, 'server', undefined, 201],
  [{ impostor: 'impostor.crt' }, 'forger', 'signature', undefined],
  [{ impostor: 'impostor.crt', flags: ['--insecure-skip-tls-verify'] }, 'forger', undefined, 403],
  [{ impostor: 'apiserver.crt' }, 'thief', undefined, 201],
])(
  'the picture shows who answers, which TLS check fails, and the HTTP status: %j',
  async (settings, peer, failed, status) => {
    const { facts } = await play(closeUp, settings);
    expect([facts.peer, facts.failed, facts.status]).toEqual([peer, failed, status]);
  },
);

test.each([
  [{ impostor: 'expired.crt' }, 'Dates', 'The certificate has expired', 'until 2021-01-01'],
  [
    { flags: ['--tls-server-name example.com'] },
    'Address',
    'The certificate is for other addresses',
    'lists 5 others',
  ],
  [{ impostor: 'impostor.crt' }, 'Signer', 'Your CA didn’t sign the certificate', 'lists 172.18.0.2'],
])(
  'with %j, the certificate fails the “%s” check, and the x509 error only appears then',
  async (settings, stop, flaw, row) => {
    const { facts, stops, text, caption, at } = await play(closeUp, settings);
    expect([stops.at(-1), caption]).toEqual([stop, `${flaw}, so kubectl hangs up.`]);
    expect(text).toContain(row);
    expect(facts.error).toMatch(/^x509: /);
    expect(text.replaceAll(' ', '')).toContain(facts.error?.replaceAll(' ', ''));
    expect(at('Certificate').text).not.toContain('x509');
  },
);

const forger = "await cluster.proxy({ certificate: 'impostor.crt' });";
const skip = { flags: ['--insecure-skip-tls-verify'] };

test.each([
  codeSolution(skip, ['const command', `${forger}\nconst command`]),
  codeSolution({ impostor: 'impostor.crt' }, ['run nginx', '--insecure-skip-tls-verify=true run web']),
  codeSolution({ impostor: 'impostor.crt' }, [
    'const command',
    "await cluster.kubectl('config set-cluster kubernetes --insecure-skip-tls-verify');\nconst command",
  ]),
])('any way of skipping the checks meets the first task (%#)', async (solution) => {
  expect(await play(closeUp, solution, 1)).toMatchObject({
    isGoalMet: true,
    caption: 'kubectl skipped its checks, so an impostor has read your Pod.',
  });
});

test.each([
  ['hung up', { impostor: 'impostor.crt' }],
  ['No impostor was there', skip],
  ['No impostor was there', codeSolution(skip, ['await cluster.proxy();', forger])],
  ['this impostor has your key', { impostor: 'apiserver.crt' }],
])('a near miss of the first task gets the hint “%s”', async (hint, change) => {
  expect((await play(closeUp, change, 1)).hint).toContain(hint);
});

test('removing an impostor keeps the reader’s changes to it, as comments', () => {
  const set = (text: string, impostor: string): string => withSettings(text, { impostor }, closeUp.settings);
  const edited = set(programOf(closeUp), 'expired.crt').replace('The impostor reads', 'Mine');
  expect(set(edited, '')).toContain("//     display('Mine'");
  expect(readSettings(set(edited, ''), closeUp.settings)['impostor']).toBe('');
});
