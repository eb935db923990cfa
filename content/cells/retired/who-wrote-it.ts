import type { PatchOperation } from '#engine';
import { Cluster, patchBetween } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');

function show(who: string, patch: readonly PatchOperation[]) {
  console.log(who);
  for (const { path, value } of patch) {
    const text = JSON.stringify(value);
    const end = text.length > 60 ? '…' : '';
    console.log(`  ${path} ${text.slice(0, 60)}${end}`);
  }
}
const [defaulted] = cluster.trace.ofKind('object.defaulted');
const { before, object } = defaulted?.data ?? {};
show('defaults', patchBetween(before, object));
for (const { data } of cluster.trace.ofKind(
  'admission.mutated',
))
  show(data.plugin, data.patch);
