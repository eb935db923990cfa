/**
 * Tests the shell with scripts that are typical of tutorials. The expected output is that of busybox's sh.
 */
import { expect, test } from 'vitest';
import { TestContainer } from './container.ts';

test.each([
  ['echo hello   world', 'hello world\n'],
  ['echo "a  b" \'$HOME\' $HOME', 'a  b $HOME /root\n'],
  [`x=5; echo $((x * 2 + 1)) \${x}px \${y:-none} \${#x}`, '11 5px none 1\n'],
  ['for i in 1 2 3; do echo $i; done', '1\n2\n3\n'],
  [
    'n=0; echo $((n && 8 / n)) $((1 || (n = 5))) $((n ? 8 / n : 7)) $((1 ? (n += 1) : (n += 10))) $n',
    '0 1 7 1 1\n',
  ],
  ['i=0; while [ $i -lt 3 ]; do i=$((i+1)); [ $i = 2 ] && continue; echo $i; done', '1\n3\n'],
  ['if test -f /etc/hostname; then echo yes; else echo no; fi', 'yes\n'],
  ['case nginx-1 in web*) echo web;; nginx*|httpd) echo server;; esac', 'server\n'],
  ['f() { echo "got $1 of $#"; return 3; }; f a b; echo $?', 'got a of 2\n3\n'],
  ['echo a > /tmp/f; echo b >> /tmp/f; cat /tmp/f | wc -l', '2\n'],
  ['cat <<EOF\nhost: $(cat /etc/hostname)\nEOF', 'host: web\n'],
  ['false || echo "failed with $?"; true && echo fine', 'failed with 1\nfine\n'],
  ['(cd /tmp; pwd); pwd', '/tmp\n/\n'],
  ['set -- x y z; shift; echo $1 "$@"', 'y y z\n'],
  ["echo 'pods [get list]' | grep -oE '\\[[a-z ]+\\]$'", '[get list]\n'],
  ['seq 1 5 | grep -v 3 | tail -n 2', '4\n5\n'],
  ['yes | head -n 2', 'y\ny\n'],
  ['printf "%s=%03d\\n" a 7 b 42', 'a=007\nb=042\n'],
  [`path=/var/log/app.log; echo \${path##*/} \${path%.log} \${path%/*}`, 'app.log /var/log/app /var/log\n'],
  ['touch /tmp/a.txt /tmp/b.txt; cd /tmp; echo *.txt "*.txt"', 'a.txt b.txt *.txt\n'],
  ['# nothing\necho one # two\n', 'one\n'],
  ['echo one; exit 0; echo two', 'one\n'],
  ['while read name value; do echo "$value is $name"; done <<EOF\na 1\nb 2\nEOF', '1 is a\n2 is b\n'],
])('sh prints the expected output for %s', async (script, stdout) => {
  expect(await new TestContainer().sh(script)).toMatchObject({ stdout, stderr: '', exitCode: 0 });
});

test.each([
  ["printf 'a 1\\nb 2\\n' | awk '{print $2, $1}'", '1 a\n2 b\n'],
  ['echo root:x:0 | awk -F: \'/root/ {print $1 "=" $3}\'', 'root=0\n'],
  ["echo hello world | sed 's/o/0/g; s/\\(w\\)/<\\1>/'", 'hell0 <w>0rld\n'],
  ["seq 5 | sed -n '2,3p'", '2\n3\n'],
  ["seq 3 | sed '/2/d'", '1\n3\n'],
])('%s edits text', async (script, stdout) => {
  expect(await new TestContainer().sh(script)).toMatchObject({ stdout, stderr: '', exitCode: 0 });
});

test('a shell runs stdin line by line, and continues after a syntax error', async () => {
  const stdin = 'x=1\nfor i in 1 2\ndo echo $i$x\ndone\necho a; done\necho still here\nexit 4\necho never\n';
  expect(await new TestContainer().run(['sh'], { stdin })).toMatchObject({
    stdout: '11\n21\nstill here\n',
    stderr: 'sh: syntax error: unexpected "done"\n',
    exitCode: 4,
  });
});

test.each([
  ['nope', 'sh: nope: not found\n', 127],
  ['exit 7', '', 7],
  ['set -e; false; echo never', '', 1],
  ['echo a; done', 'sh: syntax error: unexpected "done"\n', 2],
  ['cat /nope', "cat: can't open '/nope': No such file or directory\n", 1],
  ['echo x > /no/where', "sh: can't create /no/where: nonexistent directory\n", 1],
])('%s fails with the expected message and exit code', async (script, stderr, exitCode) => {
  expect(await new TestContainer().sh(script)).toMatchObject({ stderr, exitCode });
});

test('time passes while a script sleeps, also in the background', async () => {
  const { stdout, at } = await new TestContainer().sh('sleep 3 & sleep 1; date +%s; wait; date +%s');
  const [first, second] = stdout.split('\n').map(Number);
  expect((second ?? 0) - (first ?? 0)).toBe(2);
  expect(at).toBeLessThan(3_100_000);
});

test('a busy loop doesn’t stop the simulated clock', async () => {
  const result = await new TestContainer().sh('while true; do :; done & sleep 2; kill $!; echo over');
  expect(result.stdout).toBe('over\n');
});

test('the first process of a container ignores a signal that it does not handle', async () => {
  const result = await new TestContainer().sh('sleep 5; echo done', { signals: [[1, 15]] });
  expect(result).toMatchObject({ stdout: 'done\n', exitCode: 0 });
});

test('SIGKILL ends the first process of a container immediately', async () => {
  const result = await new TestContainer().sh('while true; do sleep 2; done', { signals: [[3, 9]] });
  expect(result).toMatchObject({ exitCode: 137, at: 3_000_000 });
});

test('a trap runs after the current command ends, but interrupts `wait` immediately', async () => {
  const loop = "trap 'echo bye; exit 3' TERM; while true; do sleep 2; done";
  const signals = [[3, 15]] as const;
  expect(await new TestContainer().sh(loop, { signals })).toMatchObject({
    stdout: 'bye\n',
    exitCode: 3,
    at: 4_000_000,
  });
  const waiting = "trap 'echo bye; exit 3' TERM; sleep 100 & wait";
  expect(await new TestContainer().sh(waiting, { signals })).toMatchObject({
    stdout: 'bye\n',
    exitCode: 3,
    at: 3_000_000,
  });
});
