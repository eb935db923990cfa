import { expect, test } from 'vitest';
import { availableCommandsHint, isManifest } from '../../../../src/browser/state/terminal/command-lines.ts';
import { readPasted } from './read-pasted.ts';

test.each([
  ['get pods', [{ kind: 'kubectl', line: 'get pods' }]],
  ['kubectl get pods', [{ kind: 'kubectl', line: 'get pods' }]],
  ['$ kubectl get pods', [{ kind: 'kubectl', line: 'get pods' }]],
  ['  $  kubectl   get pods  ', [{ kind: 'kubectl', line: 'get pods' }]],
  ['k get po', [{ kind: 'kubectl', line: 'get po' }]],
  ['kubectl', [{ kind: 'kubectl', line: '' }]],
  ['help', [{ kind: 'help' }]],
  ['help run', [{ kind: 'kubectl', line: 'help run' }]],
  ['clear', [{ kind: 'clear' }]],
  ['history', [{ kind: 'history' }]],
  ['sleep 30s', [{ kind: 'sleep', span: '30s' }]],
  ['# a comment', []],
  ['top pods', [{ kind: 'kubectl', line: 'top pods' }]],
  ['kubectl ls', [{ kind: 'kubectl', line: 'ls' }]],
  ['kubectl -n web get pods', [{ kind: 'kubectl', line: '-n web get pods' }]],
  ['vi ./web.yaml', [{ kind: 'edit', file: 'web.yaml', hasViKeys: true }]],
  ['cp nginx:/etc/hostname .', [{ kind: 'kubectl', line: 'cp nginx:/etc/hostname .' }]],
  [
    "get pods -o jsonpath='{.items[0]}|{>}'",
    [{ kind: 'kubectl', line: "get pods -o jsonpath='{.items[0]}|{>}'" }],
  ],
])('the terminal parses the line “%s”', (text, typed) => {
  expect(readPasted(text)).toEqual(typed);
});

test.each([
  'kubectl get pods | grep web',
  'k get pods && k get svc',
  'get pod a -o yaml > a.yaml',
  'kubectl logs <pod>',
])('%s goes to the shell as it is', (line) => {
  expect(readPasted(line)).toEqual([{ kind: 'kubectl', line, isScript: true }]);
});

test.each(['ls', 'cat pod.yaml', 'watch kubectl get pods', './run.sh', 'kubectl get pod web-{0,1}'])(
  '%s is sent to the shell with a semicolon appended',
  (line) => {
    expect(readPasted(`${line} # a comment`)).toEqual([
      { kind: 'kubectl', line: `${line};`, isScript: true },
    ]);
  },
);

test('each pasted line is a command, unless a backslash continues it', () => {
  expect(readPasted('$ kubectl run a \\\r\n    --image nginx\r\n\r\n$ kubectl get pods\r\n')).toEqual([
    { kind: 'kubectl', line: 'run a \\\n    --image nginx' },
    { kind: 'kubectl', line: 'get pods' },
  ]);
});

test('a here-document is parsed as part of its command, even if the pasted block is indented', () => {
  const line = "kubectl apply -f - <<'EOF'\n$ kind: Pod\n  a: it's\nEOF";
  const typed = [
    { kind: 'kubectl', line, isScript: true, hasDocument: true },
    { kind: 'kubectl', line: 'get pods' },
  ];
  expect(readPasted(`${line}\nget pods`)).toEqual(typed);
  expect(readPasted(`${line}\nget pods`.replace(/^/gm, '   '))).toEqual(typed);
});

test.each(['apiVersion: v1', '{"kind": "Pod"}', '---\n{\n  # KYAML\n  apiVersion: "v1",'])(
  '%j is a manifest',
  (text) => {
    expect(isManifest(text)).toBe(true);
  },
);

test.each(['apply -f - <<EOF', 'apply -f - <<EOF\nkind: Pod', "get pods -l 'app", 'get pods \\'])(
  '%j is incomplete, and waits for more lines',
  (text) => {
    expect(readPasted(text)).toBeUndefined();
  },
);

test.each(['get pods |\n  grep web', 'get pods &&\nkubectl get svc', 'for i in 1 2; do\n  echo $i\ndone'])(
  '%j is one command',
  (text) => {
    expect(readPasted(text.replace(/\n.*$/, ''))).toBeUndefined();
    expect(readPasted(text)).toMatchObject([{ kind: 'kubectl', line: text }]);
  },
);

test('a comment can contain an apostrophe, and a quoted string can contain a #', () => {
  expect(readPasted("# what's there\nget pods -l 'a #b' # it's empty")).toEqual([
    { kind: 'kubectl', line: "get pods -l 'a #b'" },
  ]);
});

test.each(['apply -f - <<EOF\nname: $NAME\nEOF', "apply -f - <<< 'kind: Pod'", 'apply -f - <<< text'])(
  '%j is left to the shell',
  (line) => {
    expect(readPasted(line)).toMatchObject([{ kind: 'kubectl', line, isScript: true }]);
  },
);

test('a quoted string can span lines', () => {
  expect(readPasted("patch pod a -p '{\n}'")).toEqual([{ kind: 'kubectl', line: "patch pod a -p '{\n}'" }]);
});

test.each([
  ['docker ps', "docker isn't simulated on this page."],
  ['echo $(helm list)', "helm isn't simulated on this page."],
  ['get pods -o yaml | yq .', "yq isn't simulated on this page."],
])('%s is refused with an explanation', (text, message) => {
  const [typed] = readPasted(text) ?? [];
  expect(typed).toEqual({ kind: 'refused', words: `${message} ${availableCommandsHint}` });
});

test('the lines after cd are left out, because they would use the wrong files', () => {
  expect(readPasted('get pods\nmkdir a && cd a\napply -f .')).toMatchObject([
    { line: 'get pods' },
    { kind: 'refused', words: expect.stringContaining('the terminal stopped at that line') },
  ]);
});

test('cat > FILE is refused, with advice to use a here-document', () => {
  expect(readPasted('cat > pod.yaml')).toEqual([
    {
      kind: 'refused',
      words: 'To write pod.yaml, type cat > pod.yaml <<EOF, then the text, then EOF.',
    },
  ]);
});
