import { expect, test } from 'vitest';
import * as engine from '#engine';
import { checkMystery } from '../../../../src/extras/mysteries/core/check.ts';
import { describeUnmetCondition, parseObjects } from '../../../../src/extras/mysteries/core/conditions.ts';
import { buildCheckProgram, buildMysteryProgram } from '../../../../src/extras/mysteries/core/program.ts';
import { runLine, startMystery } from '../../../../src/extras/mysteries/core/run.ts';
import { buildVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import { link } from '../../../../src/runtime/link/link.ts';
import type { TypedCommand } from '../../../../src/runtime/replay/typed-commands.ts';
import { bookMystery, example, parseOrThrow } from './book-mysteries.ts';

test('checkMystery replays the typed commands, and gets the same Pod names', async () => {
  const variant = buildVariant(bookMystery('not-ready'), 1);
  const { cluster } = await startMystery(variant);
  const typed: TypedCommand[] = [];
  const type = async (line: string): Promise<string> => {
    const answer = (await cluster.prompt(
      { kind: 'kubectl', line },
      async () => 'go on',
    )) as engine.PromptAnswer;
    typed.push({ kind: 'kubectl', line, ...answer });
    return answer.stdout.trim();
  };
  await type(`${variant.causes[0]?.fix[0]};`);
  await type('create deployment extra --image=nginx');
  await type('rollout status deployment extra');
  const pod = await type('get pods -l app=extra -o name');
  const goal = [...variant.goal, { says: 'The same Pod exists.', object: pod }];
  expect(await checkMystery({ ...variant, goal }, typed)).toMatchObject({ solved: true });
  expect(await checkMystery(variant, [])).toMatchObject({ solved: false });
});

test('checkMystery accepts a fix made in the prompt’s file editor', async () => {
  const variant = buildVariant(bookMystery('locked-out'), 1);
  const [, file = ''] = variant.story.split('`');
  const { cluster } = await startMystery(variant);
  const { output } = await runLine(cluster, `cat ${file}`);
  const files = { [file]: output.replace(':6433', ':6443') };
  const times = { startedAt: cluster.now, endedAt: cluster.now, exitCode: 0 };
  const line = `--kubeconfig ${file} get pods`;
  expect(await checkMystery(variant, [{ kind: 'kubectl', line, files, ...times }])).toMatchObject({
    solved: true,
  });
});

test('startMystery names the setup command that failed', async () => {
  const variant = buildVariant(parseOrThrow(example.replace('run client', 'rum client')), 1);
  await expect(startMystery(variant)).rejects.toThrow(/setup failed:\n\$ kubectl rum client/);
});

test('editing a static Pod’s manifest without kubeSystem fails with a hint about that option', async () => {
  const setup = ['ssh control-plane sudo sed -i s/a/b/ /etc/kubernetes/manifests/kube-scheduler.yaml'];
  await expect(startMystery({ ...buildVariant(parseOrThrow(example), 1), setup })).rejects.toThrow(
    /No such file or directory\nThese files only exist if the mystery has `kubeSystem: true`/,
  );
});

test('a mystery’s text can’t inject imports into the generated programs', () => {
  const variant = { ...buildVariant(parseOrThrow(example), 1), story: '"\'`); import "node:fs"; //\u2028' };
  const names = { engine: { values: Object.keys(engine), types: [] } };
  expect(link(buildMysteryProgram(variant), names)).toHaveLength(4);
  expect(link(buildCheckProgram(variant, []), names)).toHaveLength(6);
});

test.each([
  [{ spec: { memory: '>= 200Mi' } }, true],
  [{ spec: { memory: '<= 200Mi' } }, false],
  [{ spec: { ports: [{ port: 443 }] } }, true],
  [{ spec: { ports: [{ port: 22 }] } }, false],
  [{ spec: { paused: null } }, true],
  [{ spec: { memory: null } }, false],
  [{ status: { phase: 'Running' } }, false],
])('whether the sample object meets the goal condition “has: %j”: %s', (has, met) => {
  const object = {
    kind: 'Thing',
    metadata: {},
    spec: { memory: '1Gi', ports: [{ port: 80 }, { port: 443 }] },
  };
  expect(describeUnmetCondition(parseObjects(JSON.stringify(object)), { says: '', has }) === undefined).toBe(
    met,
  );
});

test('ssh to an etcd member can stop etcd and check its status', async () => {
  const cluster = new engine.Cluster({ nodes: 1, etcd: { members: 3 } });
  const answer = async (line: string): Promise<string> => (await runLine(cluster, `ssh ${line}`)).output;
  await answer('etcd-2 systemctl stop etcd');
  expect((await cluster.etcd.status()).filter(({ role }) => role === 'stopped')).toMatchObject([
    { name: 'etcd-2' },
  ]);
  expect(await answer('etcd-2 systemctl is-active etcd')).toBe('inactive\n');
  expect(await answer('etcd-1 systemctl status etcd')).toContain('active (running)');
  expect(await answer('etcd-1 ls')).toContain('only has systemctl');
  expect(await answer('etcd-4 ls')).toContain('Could not resolve hostname');
});
