/** Watches one object as client-go's informers do. Source: k8s.io/client-go/tools/cache/reflector.go. */

import type { Watch } from '../../api/client/client.ts';
import type { KubeList, WatchEvent } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import { formatDuration, type Micros, millis, seconds } from '../../sim/time.ts';
import { quote } from '../command-line/flags.ts';
import { ExitError } from '../errors/errors.ts';
import { klog, logVerbose } from '../errors/klog.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';

export interface WatchTarget {
  /** The path of the collection. */
  readonly path: string;
  readonly name: string;
  /**
   * The Go type that the real kubectl watches. A typed client (`*v1.Pod`) asks for protobuf, and sends
   * `timeout` as well as `timeoutSeconds`.
   */
  readonly goType: '*v1.Pod' | '*unstructured.Unstructured';
}

/** Where the next watch resumes. */
interface ResumePoint {
  resourceVersion: string;
  hasListed: boolean;
}

const REFLECTOR = 'k8s.io/client-go/tools/watch/informerwatcher.go:162';
const logFields = ({ goType }: WatchTarget): string => `reflector="${REFLECTOR}" type="${goType}"`;

const LIST_COMPLETE =
  '"Exiting watch because received the bookmark that marks the end of initial events stream"';

const BACKOFF_MICROS = { first: millis(1_200), longest: seconds(45) };

/**
 * Yields the object's current state, a BOOKMARK, and then each change, up to the time `until`. Failed
 * requests are logged and retried. Ctrl-C exits with code 1 (source: k8s.io/kubectl/pkg/util/interrupt).
 */
export async function* watchObject(
  session: Session,
  target: WatchTarget,
  until: Micros,
): AsyncGenerator<WatchEvent> {
  const reflector = `type="${target.goType}" resyncPeriod="0s" reflector="${REFLECTOR}"`;
  logVerbose(session, 3, 'reflector.go:425', `"Starting reflector" ${reflector}`);
  try {
    yield* listAndWatch(session, target, until);
  } finally {
    logVerbose(session, 3, 'reflector.go:434', `"Stopping reflector" ${reflector}`);
  }
}

async function* listAndWatch(
  session: Session,
  target: WatchTarget,
  until: Micros,
): AsyncGenerator<WatchEvent> {
  const reflector = `type="${target.goType}" reflector="${REFLECTOR}"`;
  const { sim } = session.environment;
  let pause: number = BACKOFF_MICROS.first;
  const backOff = async (): Promise<void> => {
    await sim.sleep(Math.max(0, Math.min(pause, until - sim.now)) as Micros);
    pause = Math.min(2 * pause, BACKOFF_MICROS.longest);
  };
  const shouldContinue = (): boolean => sim.now < until && !session.interrupted;
  const resumePoint: ResumePoint = { resourceVersion: '', hasListed: false };
  while (shouldContinue()) {
    if (!resumePoint.hasListed)
      logVerbose(session, 3, 'reflector.go:472', `"Listing and watching" ${reflector}`);
    const askedAt = sim.now;
    const watch = await tryWatch(session, target, resumePoint);
    if (!watch) {
      const list = resumePoint.hasListed ? undefined : await tryList(session, target);
      resumePoint.resourceVersion = list?.metadata.resourceVersion ?? '';
      resumePoint.hasListed = list !== undefined;
      if (list) yield* initialEvents(list);
      else await backOff();
      continue;
    }
    const startedAt = sim.now;
    let changes = 0;
    const held: WatchEvent[] = [];
    const cancel = sim.after(Math.max(0, until - sim.now) as Micros, () => watch.stop());
    try {
      for (let event = await watch.events.receive(); event; event = await watch.events.receive()) {
        if (event.type === 'ERROR') {
          Object.assign(resumePoint, { resourceVersion: '', hasListed: false });
          break;
        }
        if (resumePoint.hasListed) changes++;
        resumePoint.resourceVersion = event.object.metadata.resourceVersion ?? '';
        // Buffer the events until the bookmark says that the initial list is complete.
        held.push(event);
        if (!resumePoint.hasListed && event.type === 'BOOKMARK') {
          resumePoint.hasListed = true;
          const figures = `totalItems=${held.length} duration="${formatDuration((sim.now - askedAt) as Micros)}"`;
          logVerbose(session, 4, 'reflector.go:1080', `${LIST_COMPLETE} reflector="${REFLECTOR}" ${figures}`);
          logVerbose(session, 2, 'reflector.go:507', `"Caches populated" ${reflector}`);
        }
        if (resumePoint.hasListed) yield* held.splice(0);
      }
    } finally {
      cancel();
      watch.stop();
    }
    if (changes > 0 || sim.now - startedAt >= seconds(1) || !shouldContinue()) continue;
    const why = `very short watch: ${REFLECTOR}: Unexpected watch close - watch lasted less than a second and no items received`;
    const message = `"Warning: watch ended with error" ${logFields(target)} err="${why}"`;
    klog(session, 'I', 'reflector.go:664', message);
    resumePoint.hasListed = false;
    await backOff();
  }
  if (session.interrupted) throw new ExitError(1);
}

async function tryWatch(
  session: Session,
  { path, name, goType }: WatchTarget,
  { resourceVersion, hasListed }: ResumePoint,
): Promise<Watch | undefined> {
  const timeout = 300 + session.environment.sim.random('kubectl').below(300);
  const isTyped = goType === '*v1.Pod';
  const query = {
    allowWatchBookmarks: 'true',
    fieldSelector: `metadata.name=${name}`,
    ...(resourceVersion && { resourceVersion }),
    ...(!hasListed && { resourceVersionMatch: 'NotOlderThan', sendInitialEvents: 'true' }),
    ...(isTyped && { timeout: formatDuration(seconds(timeout)) }),
    timeoutSeconds: String(timeout),
  };
  try {
    return await session.watch(path, query, isTyped ? accept.protobuf : session.accept);
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return undefined;
  }
}

/**
 * Converts a list to ADDED events and a BOOKMARK. Adds `apiVersion` and `kind`, which a list's items lack.
 */
function initialEvents({ apiVersion, kind, metadata, items }: KubeList): WatchEvent[] {
  const type = { apiVersion, kind: kind.replace(/List$/, '') };
  return [
    ...(items ?? []).map((item) => ({ type: 'ADDED', object: { ...item, ...type } }) as const),
    { type: 'BOOKMARK', object: { ...type, metadata } },
  ];
}

async function tryList(session: Session, target: WatchTarget): Promise<KubeList | undefined> {
  const { path, name, goType } = target;
  try {
    return await session.request({
      method: 'GET',
      path,
      query: { fieldSelector: `metadata.name=${name}`, limit: '500', resourceVersion: '0' },
      ...(goType === '*v1.Pod' && { accept: accept.protobuf }),
    });
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    const why = quote(`failed to list ${goType}: ${error.message}`);
    klog(session, 'E', 'reflector.go:227', `"Failed to watch" err=${why} ${logFields(target)}`);
    return undefined;
  }
}
