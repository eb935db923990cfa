/**
 * What `kubectl run` does once the Pod exists: `--expose` adds a Service, and `--attach`, `-i` and `-t` connect to the
 * container. Source: k8s.io/kubectl/pkg/cmd/run/run.go, `Run`.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { isReady, isTerminal } from '../../api/pod-state.ts';
import { isNotFound, StatusError } from '../../api/status.ts';
import { typedWithLastApplied } from '../apply/last-applied.ts';
import { type DryRun, dryRunNote } from '../command-line/dry-run.ts';
import { CommandError, ExitError } from '../errors/errors.ts';
import { isFailure } from '../errors/printed-error.ts';
import type { Printer } from '../printers/printable.ts';
import { writeQuery } from '../printers/reporting.ts';
import { withChangeCause } from '../resource/change-cause.ts';
import { pickContainer } from '../resource/pod-targets.ts';
import { waitForPod } from '../resource/wait-for-pod.ts';
import { escapePathSegment } from '../rest/path-segment.ts';
import type { Session } from '../session.ts';
import { parseCascadeFlag } from './delete-options.ts';
import { attachTo } from './exec.ts';
import { podPath } from './pods.ts';
import { sendDelete, sendGet, sendPost } from './requests.ts';
import { printResult } from './result-lines.ts';
import { parseLabels, parsePort } from './run-values.ts';

interface RunOptions {
  readonly dryRun: DryRun;
  readonly printer: Printer | undefined;
  readonly attached: boolean;
}

/**
 * Creates the Service for `--expose`, which is printed before the Pod. Then prints the Pod, or if `attached`,
 * the container's output instead.
 */
export async function exposeAndAttach(session: Session, pod: Pod, { dryRun, printer, attached }: RunOptions) {
  const { flags } = session;
  const print = (object: object) => printResult(session, printer, object, `created${dryRunNote[dryRun]}`);
  const created: KubeObject[] = [pod];
  let failure: Error | undefined;
  if (flags.on('expose')) {
    try {
      const service = await expose(session, dryRun);
      created.push(service);
      print(service);
      if (flags.get('output') === 'yaml') session.stdout += '---\n';
    } catch (error) {
      if (!isFailure(error)) throw error;
      failure = error;
    }
  }
  if (!attached) {
    print(pod);
    if (failure) throw failure;
    return;
  }
  try {
    await follow(session, pod);
  } finally {
    // As in the real kubectl, Ctrl-C skips `--rm`. But the Stop button of the book's terminal should clean
    // up.
    const cleansUp = !session.interrupted || session.environment.terminal;
    if (flags.on('rm') && cleansUp) for (const object of created) await remove(session, object);
  }
}

async function expose(session: Session, dryRun: DryRun): Promise<KubeObject> {
  const { flags } = session;
  const [name = ''] = flags.args;
  const port = parsePort(flags.get('port'));
  const labels = flags.get('labels') && parseLabels(flags.get('labels'));
  const namespace = flags.get('namespace');
  const service = withChangeCause(session, {
    kind: 'Service',
    apiVersion: 'v1',
    metadata: { name, ...(dryRun === 'client' && namespace && { namespace }), ...(labels && { labels }) },
    spec: { ports: [{ protocol: 'TCP', port, targetPort: port }], selector: labels || { run: name } },
    status: { loadBalancer: {} },
  });
  if (dryRun === 'client') return service;
  const path = `/api/v1/namespaces/${escapePathSegment(session.namespace)}/services`;
  const body = flags.on('save-config') ? typedWithLastApplied(service) : service;
  return sendPost(session, path, body, { query: writeQuery(session, dryRun) });
}

const isRunningAndReady = (pod: Pod): boolean => pod.status?.phase === 'Running' && isReady(pod);

async function follow(session: Session, { metadata }: Pod): Promise<void> {
  const { flags } = session;
  const pod = await waitForPod(session, metadata, (now) => isTerminal(now) || isRunningAndReady(now));
  const container = pickContainer(session, pod, '');
  const printLog = async (): Promise<void> => {
    const text = await sendGet(session, `${podPath(pod)}/log`, { query: { container }, client: 'stream' });
    if (typeof text === 'string') session.stdout += text;
  };
  if (isTerminal(pod)) await printLog();
  else {
    await printLog().catch((error: unknown) => {
      if (!(error instanceof StatusError)) throw error;
      session.stderr += `warning: couldn't fetch pre-attach logs: ${error.message}\n`;
    });
    try {
      await attachTo(session, pod, container);
    } catch (error) {
      if (!isFailure(error)) throw error;
      session.stderr += `warning: couldn't attach to pod/${metadata.name}, falling back to streaming logs: ${error.message}\n`;
      await printLog();
    }
  }
  const restart = flags.get('restart') || (flags.on('stdin') ? 'OnFailure' : 'Always');
  if (flags.on('leave-stdin-open') || !['Never', 'OnFailure'].includes(restart)) return;
  const isDone = (now: Pod) => (restart === 'Never' ? isTerminal(now) : now.status?.phase === 'Succeeded');
  exitWithContainerCode(session, await waitForPod(session, metadata, isDone));
}

/** Ends the command with the container's exit code. */
function exitWithContainerCode(session: Session, { metadata, status }: Pod): void {
  if (status?.phase === 'Succeeded') return;
  const pod = `pod ${metadata.namespace}/${metadata.name}`;
  const ended = status?.containerStatuses?.[0]?.state?.terminated;
  if (!ended?.exitCode) throw new CommandError(`${pod} failed with unknown exit code`);
  session.stderr += `${pod} terminated (${ended.reason ?? ''})\n${ended.message ?? ''}`.replace(/\n?$/, '\n');
  throw new ExitError(ended.exitCode);
}

/** Deletes the Pod or its Service for `--rm`. */
async function remove(session: Session, { kind, metadata }: KubeObject): Promise<void> {
  const propagationPolicy = parseCascadeFlag(session.flags);
  const { name, namespace } = metadata;
  const path = `/api/v1/namespaces/${namespace}/${kind.toLowerCase()}s/${name}`;
  session.interrupted = false;
  try {
    await sendGet(session, path);
    await sendDelete(session, path, { propagationPolicy });
    if (!session.flags.on('quiet'))
      session.stdout += `${kind.toLowerCase()} "${name}" deleted from ${namespace} namespace\n`;
  } catch (error) {
    if (!isFailure(error)) throw error;
    if (isNotFound(error)) session.stdout += 'No resources found\n';
  }
}
