import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

// Each part lasts until the next one begins.
let part = '(waiting)';
let since: number =
  cluster.trace.ofKind('kubelet.pod')[0]?.at ?? 0;
const calls = cluster.trace.ofKind('cri.called');
for (const { at, data } of calls)
  if (/Run|Pull|Create|Start/.test(data.method))
    begin(data.method, at);
begin('', cluster.trace.ofKind('sync.finished')[0]?.at ?? 0);

function begin(next: string, at: number): void {
  const millis = Math.round((at - since) / 1000);
  const time = `${millis} ms`.padStart(7);
  console.log(part.padEnd(15) + time, '█'.repeat(millis / 10));
  [part, since] = [next, at];
}
