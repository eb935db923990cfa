/** Tests that disk, CPU and memory limits either work as in Kubernetes, or print a "not simulated" note. */
import { expect, test } from 'vitest';
import { Cluster, type PromptAnswer } from '#engine';
import { createPod, shellContainer } from '../kubelet/pods.ts';

/** Runs a Pod for 30 seconds, enters the kubectl commands at the prompt, and returns all output. */
async function runAtPrompt(spec: object, ...lines: string[]): Promise<string> {
  const cluster = new Cluster({ nodes: 1 });
  let text = '';
  const type = async (line: string): Promise<void> => {
    const { stdout, stderr } = (await cluster.prompt(
      { kind: 'kubectl', line },
      async () => 'go on',
    )) as PromptAnswer;
    text += stdout + stderr;
  };
  await type('get pods');
  await createPod(cluster, 'a', spec);
  await cluster.sleep('30s');
  for (const line of [...lines, 'get pods']) await type(line);
  return text;
}

const limits = (amounts: object): object => ({ resources: { limits: amounts } });
const fill = (name: string, mebibytes: number): string =>
  `dd if=/dev/zero of=${name} bs=1M count=${mebibytes}`;

test.each([
  ['mysql:8.4', '64Mi', true],
  ['mysql:8.4', '1Gi', false],
  ['postgres', '32Mi', true],
  ['tomcat', '128Mi', true],
  ['nginx', '64Mi', false],
])('whether %s with a memory limit of %s gets a "not simulated" note: %s', async (image, memory, isNoted) => {
  const env = ['MYSQL_ROOT_PASSWORD', 'POSTGRES_PASSWORD'].map((name) => ({ name, value: 'a' }));
  const text = await runAtPrompt({ containers: [{ name: 'a', image, env, ...limits({ memory }) }] });
  expect(text.includes("doesn't simulate how much memory")).toBe(isNoted);
});

test.each([
  [100, false],
  [2_000, true],
])('whether writing %i MiB gets a note that full disks aren’t simulated: %s', async (size, isNoted) => {
  const text = await runAtPrompt({ containers: [shellContainer('a', `${fill('/a', size)}; sleep 1000`)] });
  expect(text.includes("doesn't simulate disks that fill up")).toBe(isNoted);
});

test("a tmpfs has the size of the Pod's limit, and its files outlive their writer", async () => {
  const more = { ...limits({ memory: '100Mi' }), volumeMounts: [{ name: 'cache', mountPath: '/cache' }] };
  const script = `[ -f /cache/a ] && sleep 1000; ${fill('/cache/a', 70)}`;
  const spec = {
    containers: [shellContainer('a', script, more)],
    volumes: [{ name: 'cache', emptyDir: { medium: 'Memory' } }],
  };
  const text = await runAtPrompt(spec, 'exec a -- df -h /cache', `exec a -- ${fill('/cache/b', 70)}`);
  expect(text).toMatch(/100.0M +70.0M +30.0M +70% \/cache/);
  expect(text).toContain('No space left on device');
  expect(text).toContain("doesn't simulate the memory of files in a tmpfs");
});

test('a CPU limit slows requests down, and top stays within it', async () => {
  const web = { name: 'web', image: 'registry.k8s.io/hpa-example', ...limits({ cpu: '100m' }) };
  const load = shellContainer('load', 'while sleep 0.02; do wget -qO /dev/null localhost; done');
  const text = await runAtPrompt({ containers: [web, load] }, 'top pod a --containers');
  expect(text).toMatch(/ web +(99|100|101)m /);
});

test("top shows no more than the node's CPU", async () => {
  const hog = { name: 'a', image: 'polinux/stress', command: ['stress', '--cpu', '16'] };
  const text = await runAtPrompt({ containers: [hog] }, 'top node node-1');
  expect(text).toMatch(/node-1 +400[01]m +100% /);
  expect(text).toContain("doesn't simulate programs that compete for a node's CPU");
});

test('curl -w prints even after a failure, and agnhost reports a path that is not simulated', async () => {
  const web = { name: 'a', image: 'registry.k8s.io/e2e-test-images/agnhost:2.53', args: ['netexec'] };
  const curl = (target: string): string =>
    `exec a -- curl -sf -o /dev/null -w '<%{http_code}>' localhost:${target}`;
  const text = await runAtPrompt(
    { containers: [web] },
    ...['8080', '81', '8080/echo?code=503', '8080/exit'].map(curl),
  );
  expect(text.match(/<\d+>/g)).toEqual(['<200>', '<000>', '<503>', '<501>']);
  expect(text).toContain("doesn't simulate the path /exit of agnhost");
});
