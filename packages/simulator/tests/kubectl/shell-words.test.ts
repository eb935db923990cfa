import { describe, expect, test } from 'vitest';
import { splitShellWords } from '../../src/kubectl/command-line/shell-words.ts';

describe('splitShellWords', () => {
  test.each<[line: string, words: string[]]>([
    ['run nginx --image nginx', ['run', 'nginx', '--image', 'nginx']],
    ['  run\t nginx  ', ['run', 'nginx']],
    [
      `get pods -o 'jsonpath={.items[*].metadata.name}'`,
      ['get', 'pods', '-o', 'jsonpath={.items[*].metadata.name}'],
    ],
    [`-o jsonpath='{range .items[*]}{"\\n"}{end}'`, ['-o', 'jsonpath={range .items[*]}{"\\n"}{end}']],
    ['run "my pod" --env="A=\\"b\\" \\c"', ['run', 'my pod', '--env=A="b" \\c']],
    ["run '' --image=nginx", ['run', '', '--image=nginx']],
    ['a\\ b \\| c', ['a b', '|', 'c']],
    ['run nginx \\\n  --image nginx', ['run', 'nginx', '--image', 'nginx']],
    ['get pods # all of them', ['get', 'pods']],
    ['a#b price=5$', ['a#b', 'price=5$']],
    ['', []],
  ])('splits %j into %j', (line, words) => {
    expect(splitShellWords(line)).toEqual(words);
  });

  test.each([
    'get pods | grep nginx',
    'get pods > out',
    'get pods && get nodes',
    'get pod $(name)',
    'get pod "$NAME"',
    'get pod `name`',
    'get pods\nget nodes',
    "get 'pods",
  ])('returns undefined for %j, which needs a shell', (line) => {
    expect(splitShellWords(line)).toBeUndefined();
  });
});
