/** Tests `kubectl edit`, both with an editor command such as `sed`, and with the terminal's editor. */
import { expect, test } from 'vitest';
import { Cluster, type PromptAnswer, type Terminal } from '#engine';
import { replayCommand } from '../../../src/runtime/replay/rewind.ts';

const clusterWithDeployment = async (): Promise<Cluster> => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('create deployment web --image nginx:1.28');
  return cluster;
};

const fieldOf = async (cluster: Cluster, path: string): Promise<string> =>
  (await cluster.kubectl(`get deployment web -o jsonpath=${path}`)).stdout;

/** Types a line at the prompt. Each time the editor opens, applies the next of `changes` and saves. */
async function typeAtPrompt(cluster: Cluster, line: string, ...changes: ((text: string) => string)[]) {
  const opened: string[] = [];
  const pace: Terminal['pace'] = async ({ opens }) => {
    if (!opens) return 'go on';
    opened.push(opens.text);
    return { saved: (changes[opened.length - 1] ?? String)(opens.text) };
  };
  const answer = (await cluster.prompt({ kind: 'kubectl', line }, pace)) as PromptAnswer;
  return { ...answer, opened };
}

const header = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

test('edit runs the command in KUBE_EDITOR or EDITOR', async () => {
  const cluster = await clusterWithDeployment();
  const env = { KUBE_EDITOR: 'sed -i s/nginx:1.28/nginx:1.29/' };
  expect(await cluster.kubectl('edit deployment web', { env })).toEqual({
    stdout: 'deployment.apps/web edited\n',
    stderr: '',
    exitCode: 0,
  });
  expect(await fieldOf(cluster, '{..image}')).toBe('nginx:1.29');
  expect(
    await cluster.kubectl(
      "EDITOR='sed -i s/replicas:.1/replicas:\\ 2/' kubectl edit deploy web --output-patch",
    ),
  ).toMatchObject({
    stdout: 'Patch: {"spec":{"replicas":2}}\ndeployment.apps/web edited\n',
    stderr: '',
  });
});

test('edit explains an unchanged file, an empty file, a changed apiVersion and editor errors', async () => {
  const cluster = await clusterWithDeployment();
  const edit = (KUBE_EDITOR: string, line = 'edit deploy web') =>
    cluster.kubectl(line, { env: { KUBE_EDITOR } });
  expect((await edit('true')).stderr).toBe('Edit cancelled, no changes made.\n');
  expect((await edit('cp /dev/null')).stderr).toBe('Edit cancelled, saved file was empty.\n');
  expect((await edit('false')).stderr).toBe('error: there was a problem with the editor "false"\n');
  expect((await edit('true', 'edit pods -l app=no')).exitCode).toBe(1);
  expect((await edit('sed -i s,apps.v1,apps/v2,')).stderr).toMatch(
    /^A copy of your changes has been stored to "\/tmp\/kubectl-edit-\d+.yaml"\nerror: At least one of apiVersion, kind and name was changed\n$/,
  );
  expect(await cluster.kubectl('edit deploy web')).toEqual({
    stdout: '',
    stderr:
      'error: kubectl edit needs an editor, so set KUBE_EDITOR to a command that changes a file, such as sed -i s/nginx:1.28/nginx:1.29/.\n',
    exitCode: 1,
  });
});

test('a rejected edit reopens with the reason at the top, and the session can be replayed', async () => {
  const cluster = await clusterWithDeployment();
  const before = cluster.trace.length;
  const line = 'edit deployment web';
  const answer = await typeAtPrompt(
    cluster,
    line,
    (text) => text.replace('replicas: 1', 'replicas: -1'),
    (text) => text.replace('replicas: -1', 'replicas: [3'),
    (text) => text.replace('replicas: [3', 'replicas: 3'),
  );
  const [first = '', second = '', third = ''] = answer.opened;
  expect(first.startsWith(`${header}apiVersion: apps/v1\nkind: Deployment\n`)).toBe(true);
  expect(first).not.toContain('managedFields');
  expect(second).toContain(
    `${header}# deployments.apps "web" was not valid:
# * spec.replicas: Invalid value: -1: must be greater than or equal to 0
#
apiVersion: apps/v1
`,
  );
  expect(third).toMatch(/^# The edited file had a syntax error: error parsing edited-file: /m);
  expect(answer).toMatchObject({
    stdout: 'deployment.apps/web edited\n',
    stderr: 'error: deployments.apps "web" is invalid\n',
    exitCode: 0,
  });
  expect(await fieldOf(cluster, '{.spec.replicas}')).toBe('3');

  const again = await clusterWithDeployment();
  expect(again.trace.length).toBe(before);
  await replayCommand(again, { kind: 'kubectl', line, ...answer, ...answer.saved });
  expect(await fieldOf(again, '{.spec.replicas}')).toBe('3');
  expect(again.trace.length).toBe(cluster.trace.length);
});

test('a rejected edit that isn’t corrected is saved to a temporary file', async () => {
  const cluster = await clusterWithDeployment();
  const answer = await typeAtPrompt(cluster, 'edit deploy web', (text) =>
    text.replace('replicas: 1', 'replicas: -1'),
  );
  const [name = ''] = Object.keys(answer.files ?? {});
  expect(answer.files?.[name]).toContain('replicas: -1');
  expect(answer.stderr).toBe(
    `error: deployments.apps "web" is invalid\nA copy of your changes has been stored to "${name}"\nerror: Edit cancelled, no valid changes were saved.\n`,
  );
});

test('edit fails when the prompt is at a past point in the trace, and asks to fork the run', async () => {
  const cluster = await clusterWithDeployment();
  const at = cluster.trace.length;
  const answer = await cluster.prompt({ kind: 'kubectl', line: 'edit deploy web', at }, async () => 'go on');
  expect(answer).toMatchObject({ forks: true, exitCode: 1 });
});
