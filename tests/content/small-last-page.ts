/** Runs the shell commands on the last page of the compact control plane's course, and checks their output. */
import { expect, vi } from 'vitest';
import { readText } from '../../src/generator/content/read-text.ts';

/** The reader's tools. `kubectl` and `docker` take their arguments as one string, and return the output. */
export interface ReadersMachine {
  kubectl(line: string): Promise<string>;
  docker(line: string): Promise<string>;
  /** Called with each address at which nginx should answer. */
  open?(url: string): Promise<void>;
}

export const lastPage = readText('content/course/small-machine.mdx');

/** The expected output of each `get` and `describe` command on the page, in order. */
const PRINTED = [
  /^NAME +STATUS +NODE +RESTARTS +URL\nnginx +Running +node-1 +0 +(http:\S+)/,
  /nginx +Running +node-1 +1 +(http:\S+)/,
  /typo +ImagePullBackOff +node-2/,
  /Reason: +(?:ImagePullBackOff|ErrImagePull)\nMessage: +\w/,
  /URL\n(?:web-\d +Running .*\n){6}web-7 +Pending +<none>/,
];

export const eventually = (assertion: () => unknown) =>
  vi.waitFor(assertion, { timeout: 90_000, interval: 200 });

/** Runs the page's commands. The caller must have started the server, and pointed kubectl at it. */
export async function followLastPage({ kubectl, docker, open }: ReadersMachine): Promise<void> {
  const lines = [...lastPage.matchAll(/```sh\n(.*?)\n```/gs)].flatMap(([, block = '']) => block.split('\n'));
  expect(lines.splice(0, 3)).toEqual([
    'cd control-plane',
    'node serve.ts --docker',
    'export KUBECONFIG="$PWD/kubeconfig.yaml"',
  ]);
  const printed = [...PRINTED];
  for (const line of lines) {
    const rest = line.replace(/^\S+ /, '');
    const [, outer, inner] = /^docker (.*) \$\(docker (.*)\)$/.exec(line) ?? [];
    if (inner) await docker(`${outer} ${await docker(inner)}`);
    else if (/ (get|describe) /.test(line)) {
      const pattern = printed.shift() as RegExp;
      await eventually(async () => {
        const output = await kubectl(rest);
        expect(output).toMatch(pattern);
        const url = pattern.exec(output)?.[1];
        if (url) await open?.(url);
      });
    } else expect(await kubectl(rest)).toMatch(/ (created|deleted|scaled)/);
    if (line.includes('delete pod nginx'))
      await eventually(async () => expect(await docker('ps -aq')).toBe(''));
  }
  expect(printed).toEqual([]);
}
