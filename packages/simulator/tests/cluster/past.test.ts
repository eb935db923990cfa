/** Tests kubectl at an earlier moment of a run. It must print what it would have printed at that moment. */
import { expect, test } from 'vitest';
import { Cluster, type PromptAnswer } from '#engine';

async function runAndRecordReads() {
  const cluster = new Cluster();
  const reads: { line: string; position: number; stdout: string }[] = [];
  const read = async (line: string): Promise<void> => {
    const position = cluster.trace.length;
    const { stdout } = await cluster.kubectl(line);
    reads.push({ line, position, stdout });
  };
  await cluster.kubectl('run nginx --image nginx');
  for (const line of ['get pods', 'get pods -o wide', 'get pod nginx -o yaml', 'get nodes']) await read(line);
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  for (const line of ['get pods -o wide', 'get pod nginx -o json', 'get nodes --show-labels'])
    await read(line);
  await cluster.kubectl('delete pod nginx');
  await read('get pods');
  return { cluster, reads };
}

const kubectlAt = async (cluster: Cluster, line: string, position: number): Promise<PromptAnswer> =>
  (await cluster.prompt({ kind: 'kubectl', line, at: position }, async () => 'go on')) as PromptAnswer;

test('kubectl get at an earlier moment of the run gives the same output as it did at that time', async () => {
  const { cluster, reads } = await runAndRecordReads();
  const events = cluster.trace.length;
  for (const { line, position, stdout } of reads)
    expect((await kubectlAt(cluster, line, position)).stdout, `${line} at ${position}`).toBe(stdout);
  expect((await kubectlAt(cluster, 'get pods', 1)).stderr).toBe('No resources found in default namespace.\n');
  // Reading the past must not add events to the trace.
  expect(cluster.trace.length).toBe(events);
});

test('writes and watches at an earlier moment fail with an explanation', async () => {
  const { cluster, reads } = await runAndRecordReads();
  const position = reads[0]?.position ?? 0;
  for (const line of ['run other --image nginx', 'delete pod nginx', 'label pod nginx a=b']) {
    const { stdout, stderr, exitCode } = await kubectlAt(cluster, line, position);
    expect([stdout, exitCode]).toEqual(['', 1]);
    expect(stderr).toMatch(
      /^error: you're looking at an earlier moment of the run \([\d.]+ms\), where you can't change/,
    );
  }
  expect((await kubectlAt(cluster, 'get pods -w', position)).stderr).toContain("so there's nothing to watch");
  expect((await kubectlAt(cluster, 'run other --image nginx --dry-run=client', position)).exitCode).toBe(0);
});

test.each(['proxy', 'curl localhost:8001/version;', 'curl http://$(minikube ip):30080'])(
  '%s fails at an earlier moment, because no program is running',
  async (line) => {
    const { cluster, reads } = await runAndRecordReads();
    const answer = await kubectlAt(cluster, line, reads[0]?.position ?? 0);
    expect(answer).toMatchObject({ stdout: '', exitCode: 1, forks: true });
    expect(answer.stderr).toContain('where no program is running');
  },
);
