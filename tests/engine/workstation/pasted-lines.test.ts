// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are shell scripts.
/** Tests that multi-line text pasted at the prompt behaves as it does in bash. */
import { expect, test } from 'vitest';
import { TestPrompt } from './paste.ts';

const MAKE = 'kubectl create configmap a --dry-run=client';

test.each([
  ['kubectl -n default get sa -o name | grep default', 'serviceaccount/default\n'],
  ['--namespace=default get sa -o name > f\ncat f', 'serviceaccount/default\n'],
  ['cat <<EOF >./f\na\nEOF\ncat <<EOF >>./f\nb\nEOF\ncat ./f', 'a\nb\n'],
  ['cat > "a b" << \\END-1\n$x\nEND-1\ncat "a b"', '$x\n'],
  ['cat <<EOF | tee f\n\\$x `echo a` \\\nb\n EOF\nEOF', '$x a b\n EOF\n'],
  ['for i in 1 2; do\ncat <<EOF\n$i done\nEOF\ndone', '1 done\n2 done\n'],
  ['case a in\n  a) echo one;;\nesac\n{\n echo two\n}\nX=$(\n echo three\n)\necho $X', 'one\ntwo\nthree\n'],
  [`${MAKE} --from-literal=a=1\\\n  --from-literal=b=2 -o jsonpath='{.data}'`, '{"a":"1","b":"2"}'],
  [`${MAKE} --from-literal='a=1\\\n  2' -o jsonpath='{.data.a}'`, '1\\\n  2'],
  [`mkdir m\n${MAKE} -o yaml > m/a.yaml\nkubectl apply -f m\nls m`, 'configmap/a created\na.yaml\n'],
  [
    `mkdir -p m/n\n${MAKE} -o yaml > a.yaml\nmv a.yaml m/n\nrm pod.yaml\nls\nkubectl apply -Rf ./m/`,
    'm\nconfigmap/a created\n',
  ],
  ['mkdir m\ntouch m/a\nrm -r m\nls', 'pod.yaml\n'],
  ['a=(x y z)\na=(x y)\necho ${a[1]} ${#a[@]}', 'y 2\n'],
  ['export do="--dry-run=client -o name"\nk create cm a $do', 'configmap/a\n'],
  ['F=pod.yaml\nkubectl create -f $F', 'pod/web created\n'],
  ["echo 'echo $1' > a.sh\nchmod +x a.sh\n./a.sh hi &\nwait", 'hi\n'],
  ['cat pod.yaml | kubectl create -f /dev/stdin', 'pod/web created\n'],
  ['kubectl create -f po*', 'pod/web created\n'],
  ['kubectl logs <pod>\necho next', 'sh: syntax error: unexpected newline\nnext\n'],
])('pasting %j prints %j', async (text, prints) => {
  expect(await new TestPrompt().paste(text)).toBe(prints);
});
