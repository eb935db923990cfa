import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.sleep('5s');

const users = new Map<number, string>();
for (const { data } of cluster.trace.ofKind('request.audited'))
  users.set(data.request, data.impersonatedUser ?? data.user);
const requests = new Map<number, string>();
const answers = new Set<string>();
for (const { kind, data } of cluster.trace) {
  if (kind === 'request.received')
    requests.set(data.request, `${data.verb} ${data.resource}`);
  if (kind === 'request.authorized') {
    const user = users.get(data.request);
    const request = requests.get(data.request);
    const answer = data.allowed ? 'yes' : 'NO ';
    const reason = data.reason && `\n      ${data.reason}`;
    answers.add(`${answer} ${user}: ${request}${reason}`);
  }
}
console.log([...answers].join('\n'));
