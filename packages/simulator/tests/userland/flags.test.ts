/** Tests that a program's flag either works, or says that it isn't simulated. */
import { expect, test } from 'vitest';
import { host } from '../../src/sim/host.ts';
import { programs } from '../../src/userland/execute.ts';
import { simulatedFlags } from '../../src/userland/simulated-flags.ts';
import { type FinishedProcess, TestContainer } from './container.ts';

const SETUP =
  'seq 3 > n; mkdir -p d/e; touch d/e/f; printf "NAME STATUS AGE\\nweb Running 9\\ndb Error 10\\napi Running 9\\n" > pods';

async function run(script: string): Promise<FinishedProcess & { notes: string[] }> {
  const notes: string[] = [];
  host.note = (note) => void notes.push(note);
  const container = new TestContainer();
  for (const name of Object.keys(programs)) container.install(name);
  return { ...(await container.sh(`cd /tmp; ${SETUP}; ${script}`)), notes };
}

// The expected output comes from the programs of Debian 12, with LC_ALL=C.
test.each([
  ['grep -e web -e db pods', 'web Running 9\ndb Error 10\n'],
  ['grep -ve web -eNAME pods', 'db Error 10\napi Running 9\n'],
  ['grep -F "$(printf "web\\ndb")" pods', 'web Running 9\ndb Error 10\n'],
  ['echo abc | grep -o -e a -e ab', 'ab\n'],
  ['seq 9 | grep -n -C1 -e 2 -e 7', '1-1\n2:2\n3-3\n--\n6-6\n7:7\n8-8\n'],
  ['grep -A1 1 n n', 'n:1\nn-2\n--\nn:1\nn-2\n'],
  ['grep -cl web pods n', 'pods\n'],
  ['grep -qc web pods', ''],
  ['echo "a -x b" | grep -w -e -x', 'a -x b\n'],
  ['echo "a^b* c" | grep -o -e a^b -e "* \\<c\\>"', 'a^b\n* c\n'],
  ['ln -s ../n d/link; grep -r 2 d; grep -R 3 d', 'd/link:3\n'],
  ['sed -n "s/web/app/p" pods', 'app Running 9\n'],
  ['echo aaaa | sed "s/a/b/2; s/a/c/2g"', 'abcc\n'],
  ['sed -ne 1p -e3p --expression=2p n', '1\n2\n3\n'],
  ['printf a | sed s/a/b/p', 'b\nb'],
  ['echo abc | sed "s/b*/-/g"', '-a-c-\n'],
  ['echo "a|b/c" | sed "s|a\\|b|x|; s/[/]/:/"', 'x:c\n'],
  ['printf "a \\t\\n" | sed "s/[ \\t]*$//"', 'a\n'],
  ['sed -ni.old 2p n; cat n n.old', '2\n1\n2\n3\n'],
  ['printf "a\\n\\nb" | cat -n', '     1\ta\n     2\t\n     3\tb'],
  ['printf "a\\n\\nb\\n" | nl', '     1\ta\n       \n     2\tb\n'],
  ['head -1 n pods; tail -qn1 n pods', '==> n <==\n1\n\n==> pods <==\nNAME STATUS AGE\n3\napi Running 9\n'],
  ['seq 3 | head -n -1; head -c -4 n', '1\n2\n1\n'],
  ['tail -c +3 n; tail -c0 n; tail -n -1 n; tail -n +3 n', '2\n3\n3\n3\n'],
  ['sort -k3,3nr -k1 pods', 'db Error 10\napi Running 9\nweb Running 9\nNAME STATUS AGE\n'],
  ['sort -u -k2,2 pods', 'db Error 10\nweb Running 9\nNAME STATUS AGE\n'],
  ['printf " 9 b\\n10 a\\n 9 a\\n" | sort -k1 -rn', '10 a\n 9 b\n 9 a\n'],
  ['wc -l n pods | xargs', '3 n 4 pods 7 total\n'],
  ['printf "r\\r\\n" | tr -d "\\r"', 'r\n'],
  ['echo "a, b" | tr -cs "[:alpha:]" "\\n" | tr a-z A-Z', 'A\nB\n'],
  ['seq -s, -1 1; seq 0 0.1 0.3', '-1,0,1\n0.0\n0.1\n0.2\n0.3\n'],
  ['echo hello | base64 -w4; echo a | base64 -w0', 'aGVs\nbG8K\nYQo='],
  ['echo YQ==Yg== | base64 -d', 'ab'],
  ['true | xargs echo a; true | xargs -r echo b', 'a\n'],
  ['echo \'"a b" c\' | xargs -rn 1 echo -n', 'a bc'],
  ['awk \'$2 != "Running" && NR > 1 {print $1}\' pods', 'db\n'],
  ["awk '!/NAME/ && $3 > 9' pods; awk 'NR % 2 == 0' n", 'db Error 10\n2\n'],
  ["echo a:b/c | awk -F'[:/]' '$1 ~ /a/ {print $3 \";\" $2, NF}'", 'c;b 3\n'],
  ['ls -R d; ls -r d n pods', 'd:\ne\n\nd/e:\nf\npods\nn\n\nd:\ne\n'],
  ['chmod -R go-rx,g+X d; stat -c %a d/e d/e/f', '710\n600\n'],
  ['mkdir -p t/e; touch t/e/g; cp -r d/. t; ls t/e', 'f\ng\n'],
  ['ln -s ../n d; cp -rL d t; cp -r d u; readlink t/n u/n', '../n\n'],
  ['chmod 600 n; cp -p n pods; stat -c %a pods', '600\n'],
  ['ln -s d l; ln -sfn n l; readlink l; stat -c %s l', 'n\n1\n'],
  ['touch -c x; find . -name "*d*" -name "p*"; ls', './pods\nd\nn\npods\n'],
  ['du d | cut -f2', 'd/e\nd\n'],
  ['A=1 env -u A sh -c \'echo "[$A]"\'', '[]\n'],
  ['timeout -s KILL 1 sleep 5; echo $?', '137\n'],
  ['A=1; unset -f A; echo $A', '1\n'],
  ['perl -Mstrict -wle \'print "a"\'; perl -e \'print "b"\' c', 'a\nb'],
  ['bash --noprofile --norc -c "echo a"', 'a\n'],
])('%s prints what the real program prints', async (script, stdout) => {
  expect(await run(script)).toMatchObject({ stdout, stderr: '', notes: [] });
});

test.each([
  'grep -2 web pods',
  'grep --color=always web pods',
  'sed s/a/b/wout n',
  "sed 's/.*/\\U&/' n",
  'sed 2q5 n',
  "awk '{printf $1}' n",
  "awk '{print $1 / 2}' n",
  'sort -k1.2 n',
  'find . ! -name n',
  'stat -c %y n',
  'chmod g+s d',
  'dd if=n skip=1',
  'tar cf t --exclude=f d',
  'uptime -p',
  'sudo -u nobody id',
  'umask 077',
  'set -a',
  'read -t 1',
  'export -n A',
  'test -S n',
  'wget -t 3 10.0.0.1',
  'nice -n 5 true',
  'timeout 1 nc -l -p 80',
  'mysql -u root -e "SELECT 1"',
  'mysqladmin ping -psecret',
  'psql -U jane',
  'timeout 2 nc -lk -p 5432 & sleep 1; PGPASSWORD=a psql -c "SELECT 1"',
  'perl -ne \'print "a"\' n',
  'perl -MJSON -e \'print "a"\'',
  'bash --posix -c true',
  'bash --dump-strings -c true',
])('%s says what isn’t simulated', async (script) => {
  const { stderr, notes } = await run(script);
  expect(stderr + notes.join()).toMatch(/n't simulate/);
});

test.each([
  ['-F', 'mv n old; sleep 2; echo new > n', '3\nnew\nmore\n'],
  ['-F', 'rm n; echo new > n', '3\nnew\nmore\n'],
  ['-F', 'echo a longer text > m; mv m n', '3\na longer text\nmore\n'],
  ['-f', 'rm n; echo new > n', '3\n'],
])('tail %s after `%s` prints %j', async (flag, replace, stdout) => {
  const script = `timeout 9 tail -n1 ${flag} n & sleep 1; ${replace}; sleep 2; echo more >> n; wait`;
  expect(await run(script)).toMatchObject({ stdout, notes: [] });
});

test('ping -W waits that long for an answer that doesn’t come', async () => {
  const container = new TestContainer();
  for (const name of ['ping', 'time']) container.install(name);
  container.group.network.isReachable = async (address) => address === '10.0.0.1';
  const { stdout } = await container.sh(
    'for n in 1 2; do time ping -c1 -W3 10.0.0.$n; done 2>&1 | grep real',
  );
  expect(stdout).toMatch(/^real\t0m 0\.\d+s\nreal\t0m 3\.\d+s\n$/);
});

test('every program is in the table of flags, unless it checks its own arguments', () => {
  const listed = Object.keys(simulatedFlags).flatMap((names) => names.split(' '));
  expect(
    Object.keys(programs)
      .filter((name) => !listed.includes(name))
      .sort()
      .join(' '),
  ).toBe(
    '[ ash bash dash dd dig docker-entrypoint.sh echo false host ip kill nslookup printf python python3 sh stand-in test true',
  );
});
