/**
 * Prints the engine files that `kubectl run nginx` loads. Run it in a new process, so that none is cached.
 */
import { registerHooks } from 'node:module';

registerHooks({
  load(url, context, next) {
    console.log(url.split('/simulator/src/')[1] ?? '');
    return next(url, context);
  },
});
const { Cluster } = await import('#engine');
const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
