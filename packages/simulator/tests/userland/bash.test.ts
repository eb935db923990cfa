// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are shell scripts.
/** Tests bash-specific syntax. The expected output comes from GNU bash 5.2. */
import { expect, test } from 'vitest';
import { TestContainer } from './container.ts';

const cases: readonly (readonly [script: string, prints: string])[] = [
  ['n=db-0; [[ $n == *-0 ]] && echo a; [[ $n == "*-0" ]] || echo b; [[ $n != db-? ]] || echo c', 'a\nb\nc\n'],
  ['[[ `echo db-12` =~ -([0-9]+)$ ]] || exit 1; echo $((100 + ${BASH_REMATCH[1]}))', '112\n'],
  [
    'r="^(a|b)[[:space:]]+(.*)$"; [[ "a  c" =~ $r ]] && echo ${BASH_REMATCH[2]}; [[ ab =~ "a." ]]; echo $?',
    'c\n1\n',
  ],
  ['e=; s="a b"; [[ -z $e && ( $s == "a b" || -f /x ) && ! -d /x && a < b ]] && echo yes', 'yes\n'],
  ['i=2; [[ i+1 -eq 3 && $none -eq 0 && -v i && $i ]] && echo yes', 'yes\n'],
  [
    'a=(x "y z" w); i=1; echo "${a[$i]}" ${a[i+1]} ${a[-1]} $a ${#a[@]} ${#a[1]} ${!a[@]}',
    'y z w w x 3 3 0 1 2\n',
  ],
  [
    'a=(); for x in "${a[@]}"; do echo no; done; a+=("1 2"); a[3]=4; a+=(5); printf "<%s>" "${a[@]}" "${a[*]}"',
    '<1 2><4><5><1 2 4 5>',
  ],
  [
    'a=(\n  1 # one\n  2 3\n); unset "a[0]"; echo ${a[@]} $((a[1] * a[2])); a=(p q r); echo ${a[@]:1} ${a[@]/p/o}',
    '2 3 6\nq r o q r\n',
  ],
  [
    'declare -A m=([web]=80 ["a b"]=1); m[db]=5432; k=web; echo ${m[$k]} ${m[db]} "${m[a b]}" ${#m[@]} ${m[x]:-none}',
    '80 5432 1 3 none\n',
  ],
  ['a=(p q); i=(1 0); echo ${a[${i[0]}]} ${a[$((1 - 1))]} ${a[i[0]]} ${a[RANDOM % 1]}', 'q p q p\n'],
  [
    'IFS=, read -ra p <<< "a,,b c"; echo ${#p[@]} ${p[2]}; IFS=: read a b <<< 1:2:3; echo $a $b',
    '3 b c\n1 2:3\n',
  ],
  ["mapfile -t l <<< $'a\\nb'; echo ${l[1]}", 'b\n'],
  [
    'set -e; for ((i = 0; i < 4; i++)); do ((i == 1)) && continue; echo -n $i; done; let n=2**4; echo $n $((10#08))',
    '02316 8\n',
  ],
  [
    's=web-a-0; n=s; s+=1; echo ${s:4:1} ${s: -2} ${s/-/_} ${s//-} ${s^^} ${s^} ${!n}',
    'a 01 web_a-01 weba01 WEB-A-01 Web-a-01 web-a-01\n',
  ],
  ['n=x; echo ${n}{1,2} {08..10} {a..c} {0..4..2} {a,b{1,2}} {}', 'x1 x2 08 09 10 a b c 0 2 4 a b1 b2 {}\n'],
  ['echo {"a":1} {{a,b}} {.a[*]}{1..2}', '{a:1} {a} {b} {.a[*]}1 {.a[*]}2\n'],
  ['set -euo pipefail; echo $#; false | true || echo failed; false | true; echo never', '0\nfailed\n'],
  [
    'set -e; ! true; [[ a == b ]] || echo on; if (false; true); then echo on; fi; [[ a == b ]]; echo never',
    'on\non\n',
  ],
  ['x=1; f() { local x=$1 a=(1 2); echo $x ${a[1]}; }; f "a b"; echo $x ${#a[@]}', 'a b 2\n1 0\n'],
  ['export A=$(echo a b); a=1 b=$a; echo $A $b; if ! c=$(echo 2; false); then echo $c; fi', 'a b 1\n2\n'],
  [
    'echo a > /tmp/one-pod-f; echo b &>> /tmp/one-pod-f; echo "x$(</tmp/one-pod-f)"; rm /tmp/one-pod-f',
    'xa\nb\n',
  ],
];

function withBash(): TestContainer {
  const container = new TestContainer();
  container.install('bash');
  return container;
}

test.each(cases)('bash prints the expected output for %s', async (script, stdout) => {
  expect(await withBash().run(['bash', '-c', script])).toMatchObject({ stdout, stderr: '' });
});

test.each([
  ['cat <(echo a)', "this page doesn't simulate <(…)"],
  ['declare -n a=b', "this page doesn't simulate declare -n"],
  ['echo $((1 / 0))', 'divide by zero'],
  ['echo {1..999999999}', 'at most 100,000 words'],
])('%s fails with an error message and exit code 2', async (script, message) => {
  const { stderr, exitCode } = await withBash().run(['bash', '-c', script]);
  expect(stderr).toContain(message);
  expect(exitCode).toBe(2);
});

test('busybox’s sh supports patterns in [[ ]], but not arrays or brace expansion', async () => {
  const container = withBash();
  expect((await container.sh('[[ ab == a* ]] && echo {1..2}')).stdout).toBe('{1..2}\n');
  expect((await container.sh('a=(1 2)')).stderr).toBe('sh: syntax error: unexpected "("\n');
  const script = `printf '#!/bin/bash\\na=(1 2); echo \${a[1]}' > /tmp/s; bash -euo pipefail /tmp/s`;
  expect((await container.sh(script)).stdout).toBe('2\n');
});
