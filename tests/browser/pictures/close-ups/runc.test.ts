import { expect, test } from 'vitest';
import { stages } from '../../../../src/browser/pictures/close-ups/steps/runc/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/runc.tsx';
import { runText as runProgram } from '../../../content/run-cell.ts';
import { play, programOf } from './play.ts';

test('nginx with a memory limit passes every stage, with its namespaces, limit and capabilities', async () => {
  expect((await play(closeUp, { memory: '64Mi' })).facts).toMatchObject({
    program: '/docker-entrypoint.sh',
    joined: ['ipc', 'uts', 'network'],
    created: ['pid', 'mount', 'cgroup'],
    memoryLimitBytes: 67_108_864,
    capabilities: 14,
    done: stages,
  });
});

test('the process isn’t called nginx if the image’s script doesn’t find its program', async () => {
  const { text } = await play(closeUp, (program) =>
    program.replace('image: nginx', '$&\n      args: [ngnix]'),
  );
  expect(text).toContain('script exit 127');
});

test('a misspelled command makes runc create fail at the $PATH search', async () => {
  const { facts, at, stops, text, caption, isGoalMet } = await play(closeUp, { command: ['ngnix'] }, 1);
  expect(facts.failure).toEqual({
    stage: 'search',
    message: 'exec: "ngnix": executable file not found in $PATH',
  });
  expect(stops.slice(-2)).toEqual(['Search', 'Error']);
  expect(caption).toBe('runc create searches $PATH for your program, and finds no ngnix to run.');
  expect([at('Files').text, at('Privileges').text]).toEqual([
    expect.stringContaining('all of root’s'),
    expect.stringContaining('14 of root’s 41'),
  ]);
  expect(at('Error').text).not.toContain('PID 1');
  expect(at('Search').text).toContain('ngnix in $PATH? /usr/local/sbin');
  expect(text).toMatch(/the nginx image .* executable file not found in \$PATH/);
  expect(isGoalMet).toBe(false);
});

test('the $PATH search finds nginx in /usr/sbin', async () => {
  expect((await play(closeUp, { command: ['nginx', '-v'] })).facts.foundIn).toBe('/usr/sbin');
});

test('with a typo inside `sh -c`, runc succeeds, and the shell exits with 127', async () => {
  const { caption, facts } = await play(closeUp, { command: ['sh', '-c', 'ngnix'] });
  expect([facts.failure, facts.exitCode]).toEqual([undefined, 127]);
  expect(caption).toContain('127, for “not found”');
});

test('by default, the waiting runc process becomes nginx (PID 1) at the end of the animation', async () => {
  const { at, text } = await play(closeUp);
  expect(at('Wait').text).toContain('runc waiting');
  expect(text).toContain('nginx PID 1');
});

test('a file that isn’t executable isn’t reported as missing', async () => {
  expect((await play(closeUp, { command: ['/etc/passwd'] })).caption).toBe(
    'runc create finds /etc/passwd, but it isn’t executable.',
  );
});

test('if nginx crashes on startup, the output shows the Error status and its cause', async () => {
  const { shown } = await runProgram(
    programOf(closeUp).replace('image: nginx', 'image: nginx\n      securityContext: { runAsUser: 1000 }'),
  );
  expect(shown.join('\n')).toMatch(/^[^\n]*Permission denied.*0\/1 +Error/s);
});

test('a container that outgrows its memory limit is drawn as OOMKilled, but another exit with 137 isn’t', async () => {
  const { at, text, caption } = await play(closeUp, { memory: '64Mi', command: ['tail', '/dev/zero'] });
  expect(caption).toBe('tail needs more than 64 MiB. Linux kills it, so it exits with 137.');
  expect(text).toMatch(/tail killed .* OOMKilled/);
  expect(at('Wait').text).not.toContain('OOMKilled');
  const exited = await play(closeUp, { memory: '64Mi', command: ['sh', '-c', 'exit 137'] });
  expect(exited.text).toContain('exit 137');
  expect(exited.text).not.toContain('OOMKilled');
});

test.each([
  [['ngnix'], 'runc noticed.'],
  [['sh -c ngnix'], 'all one word'],
  [['echo', 'ngnix'], 'runc found echo, but'],
])('the command %j gets a hint for the first goal', async (command, hint) => {
  expect((await play(closeUp, { command })).hint).toContain(hint);
});
