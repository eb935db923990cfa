/** Waits for a Pod's state. Source: k8s.io/kubectl/pkg/cmd/run/run.go, `waitForPod`. */

import type { Watch } from '../api/client.ts';
import type { Pod } from '../api/core-v1.ts';
import { StatusError } from '../api/status.ts';
import { formatDuration, type Micros, seconds } from '../sim/time.ts';
import { CommandError, ExitError } from './errors.ts';
import { quote } from './flags.ts';
import { klog } from './klog.ts';
import { accept } from './rest/media-types.ts';
import type { Session } from './session.ts';

/** Watches the Pod for as long as `--pod-running-timeout` says, or as long as `span`. */
export async function untilPod(
  session: Session,
  { name = '', namespace = '' }: Pod['metadata'],
  done: (pod: Pod) => boolean,
  span = session.flags.micros('pod-running-timeout'),
): Promise<Pod> {
  const { sim } = session.environment;
  const timeout = 300 + sim.random('kubectl').below(300);
  const path = `/api/v1/namespaces/${namespace}/pods`;
  const watch = await watchOf(session, span, path, {
    allowWatchBookmarks: 'true',
    fieldSelector: `metadata.name=${name}`,
    resourceVersionMatch: 'NotOlderThan',
    sendInitialEvents: 'true',
    timeout: formatDuration(seconds(timeout)),
    timeoutSeconds: String(timeout),
  });
  const cancel = sim.after(span, () => watch.events.close());
  try {
    for (let event = await watch.events.receive(); event; event = await watch.events.receive()) {
      if (event.type === 'DELETED') {
        throw new StatusError(404, 'NotFound', 'pods "" not found');
      }
      const pod = event.object as unknown as Pod;
      if (event.type !== 'BOOKMARK' && done(pod)) return pod;
    }
  } finally {
    cancel();
    watch.stop();
  }
  if (session.interrupted) throw new ExitError(130);
  throw new CommandError('timed out waiting for the condition');
}

/** If the server refuses the watch, the real kubectl goes on trying until its time is up. */
async function watchOf(
  session: Session,
  span: Micros,
  path: string,
  query: Readonly<Record<string, string>>,
): Promise<Watch> {
  try {
    return await session.watch(path, query, accept.protobuf);
  } catch (refused) {
    if (!(refused instanceof StatusError)) throw refused;
    const { fieldSelector = '' } = query;
    try {
      await session.request({
        method: 'GET',
        path,
        query: { fieldSelector, limit: '500', resourceVersion: '0' },
        accept: accept.protobuf,
      });
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      const why = quote(`failed to list *v1.Pod: ${error.message}`);
      const where = 'reflector="k8s.io/client-go/tools/watch/informerwatcher.go:162" type="*v1.Pod"';
      klog(session, 'E', 'reflector.go:227', `"Failed to watch" err=${why} ${where}`);
    }
    await session.environment.sim.sleep(span);
    throw new CommandError('timed out waiting for the condition');
  }
}
