// @module-tag slow
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { listOf, node, pod, withSchedulerMessage } from '../../explain/why/objects.ts';
import { whyWithKubectl } from './fake-kubectl.ts';

let folder: string;
const calls = (): string[] => readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n');
const why = (script: string, args: string) =>
  whyWithKubectl(folder, `echo "$@" >> calls\n${script}`, args.split(' '));

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'one-pod-why-'));
  const web = withSchedulerMessage(
    pod('web-1', {}, '5', { namespace: 'shop' }),
    '0/1 nodes are available: 1 Insufficient cpu.',
  );
  writeFileSync(join(folder, 'all.json'), JSON.stringify(listOf([node('a'), web])));
  writeFileSync(join(folder, 'pod.json'), JSON.stringify(web));
  return () => rmSync(folder, { recursive: true });
});

describe.skipIf(process.platform === 'win32')('one-pod why', () => {
  test('explains a Pending Pod with a single kubectl get call', async () => {
    const { stdout, exitCode } = await why('cat all.json', 'pod/web-1 -n shop --context staging');
    expect(exitCode).toBe(0);
    expect(stdout).toContain('Ask for 4 CPUs instead of 5  → runs on a');
    expect(stdout).not.toContain('uncertain');
    expect(calls()).toEqual([
      expect.stringMatching(/^get nodes,pods,\S+ --all-namespaces --context=staging -o json$/),
    ]);
  });

  test("falls back to narrower queries if the user isn't allowed to list", async () => {
    const refuse =
      'for r in nodes pods; do echo "Error from server (Forbidden): $r is forbidden" >&2; done; exit 1';
    const { stdout } = await why(`[ "$2" = pods/web-1 ] && exec cat pod.json\n${refuse}`, 'web-1 -n shop');
    expect(stdout).toContain("1 node  doesn't have enough CPU");
    expect(calls().slice(1)).toEqual([
      'get pods --namespace=shop -o json',
      'get pods/web-1 --namespace=shop -o json',
    ]);
  });

  test("passes on kubectl's error", async () => {
    expect(await why('echo "Unable to connect" >&2; exit 1', 'web-1')).toEqual({
      exitCode: 1,
      stdout: '',
      stderr: "Unable to connect\none-pod why: kubectl couldn't read the cluster.\n",
    });
  });

  test('reads a file without kubectl, and suggests a similar name', async () => {
    const { stderr } = await why('exit 1', 'web -f all.json');
    expect(stderr).toBe("one-pod why: Couldn't find a Pod called web. Did you mean web-1 -n shop?\n");
  });
});
