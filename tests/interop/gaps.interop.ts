/** Tests that the workbench's ways around a rule work on a real API server, and that its fixes close them. */
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { webhook } from '../../content/cells/workbench/validate/starter-4-webhook.ts';
import { buildPolicyFile } from '../../src/explain/admission/policy-file.ts';
import { startService } from '../cli/running-service.ts';
import { MEMORY_CAP, readWorkbenchFile, searchGaps, withFix } from '../engine/workbench/trial/gaps.ts';
import { type RealCluster, startRealCluster } from './real-cluster.ts';

const SAMPLES = readWorkbenchFile('objects.yaml');
/** A pause for the API server to notice a changed rule. */
const NOTICE_MS = 3_000;

async function installPolicy(cluster: RealCluster, text: string, actions = '[Deny]'): Promise<void> {
  const { trace } = (await searchGaps(text, SAMPLES.split('\n---\n')[0] ?? '')).cluster;
  await cluster.apply(buildPolicyFile(trace, [text])?.text.replaceAll('[Warn, Audit]', actions) ?? '');
}

async function installWebhook(cluster: RealCluster, text: string): Promise<void> {
  const service = await startService('webhook webhook.ts --validating', { 'webhook.ts': text });
  onTestFinished(async () => void (await service.stop()));
  await cluster.apply(service.printed);
}

test.for([
  ['a memory cap', MEMORY_CAP, 1],
  ['no privileged containers', readWorkbenchFile('policy.yaml'), 1],
  ['no latest', readWorkbenchFile('starter-1-latest.yaml'), 2],
  ['a required label', readWorkbenchFile('starter-2-label.yaml'), 1],
  ['a webhook that trusts two registries', readWorkbenchFile('starter-4-webhook.ts'), 2],
] as const)('each way around %s works, and its fix closes it', async ([name, text, count], context) => {
  const cluster = await startRealCluster(context);
  const isHook = name.includes('webhook');
  const install = (rule: string) =>
    (isHook ? installWebhook : installPolicy)(cluster, rule).then(() => sleep(NOTICE_MS));
  const { gaps } = await (isHook ? searchGaps('', SAMPLES, [webhook]) : searchGaps(text, SAMPLES));
  expect(gaps).toHaveLength(count);
  for (const gap of gaps) {
    const recreatePod = async (): Promise<void> => {
      await cluster.kubectl(`delete pod ${gap.pod} --ignore-not-found`);
      await cluster.apply(SAMPLES.split('\n---\n').find((each) => each.includes(`{ name: ${gap.pod}`)) ?? '');
    };
    await install(text);
    await recreatePod();
    expect((await cluster.shell(gap.command)).stdout).toBe(`pod/${gap.pod} patched\n`);
    await install(withFix(text, gap));
    await recreatePod();
    expect((await cluster.shell(gap.command)).stderr).toMatch(
      new RegExp(`${gap.rule}.* denied (the )?request`),
    );
  }
});

test('a downloaded policy warns about a Pod, and lets it in', async (context) => {
  const cluster = await startRealCluster(context);
  await installPolicy(cluster, readWorkbenchFile('starter-1-latest.yaml'), '[Warn, Audit]');
  await sleep(NOTICE_MS);
  expect(await cluster.shell('kubectl run nginx --image nginx')).toMatchObject({
    stdout: 'pod/nginx created\n',
    stderr: expect.stringMatching(/^Warning: .*Choose a version/),
  });
});
