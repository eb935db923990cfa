import { Cluster, display } from '#engine';

// The picture's controls change these settings.
const fieldSelector: string = '';
const connection: string = 'stays';

const cluster = new Cluster();
const path = '/api/v1/pods';
const watch = await cluster.watch(path, { fieldSelector });

await cluster.kubectl('run nginx --image nginx');
if (connection !== 'stays') await watch.stop();
await cluster.sleep('2s');
display(watch);

if (connection !== 'stays') {
  const last = watch.events.at(-1)?.object.metadata;
  const from = connection === 'resumes' ? last : undefined;
  const again = await cluster.watch(path, {
    fieldSelector,
    resourceVersion: from?.resourceVersion ?? '',
  });
  await cluster.sleep('1s');
  display(again);
}
