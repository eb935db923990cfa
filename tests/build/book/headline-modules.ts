/** Prints the engine's files that the headline run loads. It needs a process of its own, where none is loaded yet. */
import { registerHooks } from 'node:module';

registerHooks({
  load(url, context, next) {
    console.log(url.split('/src/engine/')[1] ?? '');
    return next(url, context);
  },
});
const { Cluster } = await import('#engine');
const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
