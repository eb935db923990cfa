import type { PermitPlugin } from '#engine';
import { Cluster, display, Status } from '#engine';

const CoolingOff: PermitPlugin = {
  name: 'CoolingOff',
  permit(pod) {
    if (pod.metadata.labels?.urgent) return undefined;
    return { status: Status.wait(), timeout: '3s' };
  },
};

const cluster = new Cluster({
  scheduler: { plugins: [{ plugin: CoolingOff }] },
});
await cluster.kubectl('run calm --image nginx');
await cluster.kubectl('run hasty --image nginx -l urgent=yes');
await cluster.sleep('4s');
display((await cluster.kubectl('get pods')).stdout);
const selector = '--field-selector reason=FailedScheduling';
const events = await cluster.kubectl(`get events ${selector}`);
display(events.stdout);
