import { Cluster, display } from '#engine';

const cluster = new Cluster();
const pods = '/api/v1/pods';

const fieldSelector = ''; // Empty: all Pods
const breaks = false;
const resumes = false; // After it breaks

const watch = await cluster.watch(pods, { fieldSelector });
await cluster.kubectl('run nginx --image nginx');
if (breaks) await watch.stop();
await cluster.sleep('2s');
display(watch);

const last = watch.events.at(-1)?.object.metadata;
if (breaks) await reopen(resumes ? last?.resourceVersion : '');

// Without a resourceVersion, a watch starts with what exists.
async function reopen(resourceVersion = '') {
  const query = { fieldSelector, resourceVersion };
  const again = await cluster.watch(pods, query);
  await cluster.sleep('100ms');
  display(again);
}
