/** Tests redirecting and piping the output of `kubectl exec -i` and `run -i` at the prompt. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

async function atPrompt(line: string, typed: string[] = []) {
  const cluster = new Cluster();
  await cluster.kubectl('run web --image=nginx');
  await cluster.until({ pod: 'web', phase: 'Running' });
  return cluster.kubectl(line, {
    terminal: {
      types: true,
      pace: async ({ reads }) => (reads ? { typed: typed.shift() ?? '\x04' } : 'go on'),
    },
  });
}

const BOTH = `-- sh -c 'sleep 3; echo err >&2; echo out'`;

test.each([
  [`exec -i web ${BOTH}`, 'out', 'err\n'],
  [`exec -i web ${BOTH} | cat`, 'out', 'err\n'],
  [`exec -i web ${BOTH} 2>/dev/null`, 'out', ''],
  [`exec -i web ${BOTH} 2>&1`, 'err out', ''],
  [`exec -it web ${BOTH}`, 'err out', ''],
  [
    `run one -i --restart=Never --image=busybox ${BOTH}`,
    'out',
    expect.stringMatching(/pressing enter.\nerr\n$/),
  ],
  [
    `run one -it --restart=Never --image=busybox ${BOTH}`,
    'err out',
    expect.stringMatching(/pressing enter.\n$/),
  ],
])('$(kubectl %s) captures "%s"', async (command, captured, stderr) => {
  expect(await atPrompt(`x=$(kubectl ${command}); echo $x`)).toMatchObject({
    stdout: `${captured}\n`,
    stderr,
  });
});

test('stderr can be discarded while stdout stays on the screen', async () => {
  expect(await atPrompt(`kubectl exec -i web ${BOTH} 2>/dev/null`)).toMatchObject({
    stdout: 'out\n',
    stderr: '',
  });
});

test("a typed line appears on the screen, and doesn't go into the pipe", async () => {
  expect(await atPrompt('kubectl exec -i web -- sh | tr a-z A-Z', ['echo hi\n'])).toMatchObject({
    stdout: 'HI\n',
    screen: 'echo hi\nHI\n',
  });
});
