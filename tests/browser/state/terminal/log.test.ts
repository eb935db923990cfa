import { expect, test } from 'vitest';
import { opensAtEnd } from '../../../../src/browser/state/terminal/log.ts';

test.each([
  'kubectl describe pod intranet -n web',
  'describe pod intranet',
  'k logs intranet --previous',
  'kubectl -n web logs intranet',
  'kubectl --context=company --namespace web describe pods | grep -v Normal',
  'crictl logs 3f2a',
])('the output of `%s` opens at its end', (line) => {
  expect(opensAtEnd(line)).toBe(true);
});

test.each([
  'kubectl get pod intranet -o yaml',
  'kubectl get pod logs -o yaml',
  'kubectl --namespace=web get logs',
  'kubectl describe --help',
  'kubectl help logs',
  'kubectl exec intranet -- ls /var/logs',
])('the output of `%s` opens at its command', (line) => {
  expect(opensAtEnd(line)).toBe(false);
});
