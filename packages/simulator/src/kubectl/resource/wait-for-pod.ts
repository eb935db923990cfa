/** Waits for a Pod's state. Source: k8s.io/kubectl/pkg/cmd/run/run.go, `waitForPod`. */

import type { Pod } from '../../api/generated/core-v1.ts';
import { StatusError } from '../../api/status.ts';
import type { Micros } from '../../sim/time.ts';
import { CommandError } from '../errors/errors.ts';
import type { Session } from '../session.ts';
import { watchObject } from './informer.ts';

/** Watches a Pod until `done` returns true. Throws if the Pod is deleted, or after `timeout`. */
export async function waitForPod(
  session: Session,
  { name = '', namespace = '' }: Pod['metadata'],
  done: (pod: Pod) => boolean,
  timeout = session.flags.micros('pod-running-timeout'),
): Promise<Pod> {
  const path = `/api/v1/namespaces/${namespace}/pods`;
  const until = (session.environment.sim.now + timeout) as Micros;
  for await (const { type, object } of watchObject(session, { path, name, goType: '*v1.Pod' }, until)) {
    if (type === 'DELETED') throw new StatusError(404, 'NotFound', 'pods "" not found');
    if (type !== 'BOOKMARK' && done(object as Pod)) return object as Pod;
  }
  throw new CommandError('timed out waiting for the condition');
}
