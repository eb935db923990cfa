/** Describes each kind of trace event in one sentence, for the details panel of the cluster map. */

import type { Fault, TraceEvent } from '#engine';
import { nameOf } from '../../../explain/questions/run.ts';
import { describeEtcdKey } from '../../../explain/wording/kind-names.ts';
import { describeRaftEvent } from './describe-raft-event.ts';

/**
 * Whether a recording of a real Kubernetes backs up this event. That's never true of errors from the reader's
 * code, or from a command that only the simulated kubectl rejects.
 */
export function isConfirmed(event: TraceEvent): boolean {
  if (event.basis !== 'recorded') return false;
  if (event.kind === 'cycle.failed') return event.data.reason === 'Unschedulable';
  if (event.kind !== 'command.finished' || event.data.exitCode === 0) return true;
  return /^(Error from server|The [\w.]+ ".*" is invalid)/.test(event.data.stderr);
}

const changes: Readonly<Record<string, string>> = {
  ADDED: 'is new',
  MODIFIED: 'has changed',
  DELETED: 'is gone',
};

/** What a kubelet learns about its Pods. */
const podChanges = {
  ADD: 'is new',
  UPDATE: 'has changed',
  RECONCILE: 'has a new status',
  DELETE: 'is being deleted',
  REMOVE: 'is gone',
} as const;

/** Replaces straight apostrophes with curly ones, to match the book's text. */
export const curlApostrophes = (text: string): string => text.replace(/(?<=\w)'(?=\w)/g, '’');

export function describeEvent(event: TraceEvent): string {
  const { actor, kind, data } = event;
  switch (kind) {
    case 'command.started':
      return `You enter kubectl ${data.line.replace(/^kubectl /, '')}`;
    case 'kubeconfig.loaded':
      return `kubectl reads ${data.path}: the server is ${data.server}, and the user is ${data.user}`;
    case 'context.missing':
      return `kubectl finds no context called ${data.context}`;
    case 'credentials.missing':
      return `kubectl finds no credentials for ${data.server}`;
    case 'object.built':
      return 'kubectl builds the object that it will send';
    case 'command.finished':
      return `kubectl prints ${quote(data.stdout || data.stderr)} and exits with code ${data.exitCode}`;
    case 'handshake.failed':
      return `${actor} rejects the server's certificate: ${data.reason}`;
    case 'connection.opened':
      return `${actor} opens a ${data.tls} connection to ${data.server}`;
    case 'request.sent':
      return `${actor} sends ${data.method} ${data.path}`;
    case 'response.received':
      return `${actor} receives status ${data.status}`;
    case 'request.received':
      return `The API server receives a request: ${data.verb} ${data.resource}${data.name ? ` ${data.name}` : ''}`;
    case 'request.authenticated':
      return `The API server identifies the user as ${data.user}`;
    case 'request.audited':
      return `The audit log notes ${data.stage}: ${data.user}, ${data.verb} ${data.resource}`;
    case 'request.classified':
      return `The request gets the flow schema ${data.flowSchema} and the priority level ${data.priorityLevel}`;
    case 'request.authorized':
      return `The request is ${data.allowed ? 'allowed' : 'forbidden'}${data.reason ? `: ${data.reason}` : ''}`;
    case 'object.decoded':
      return 'The API server reads the object in the request';
    case 'object.defaulted':
      return 'The API server fills in defaults';
    case 'hook.called':
      return `${data.plugin} calls the webhook ${data.hook}`;
    case 'hook.answered':
      return data.failure
        ? `The webhook ${data.hook} doesn't answer (${data.failure})`
        : `The webhook ${data.hook} answers with status ${data.status}`;
    case 'hook.remarked':
      return `${data.hook} ${data.isWarning ? 'warns' : 'notes'}: ${data.message}`;
    case 'hook.queried':
      return `The webhook ${data.hook} calls ${data.call}`;
    case 'admission.skipped':
      return `${data.name} doesn't match the request`;
    case 'admission.guessed':
      return `The answer of ${data.rule} depends on ${data.about}`;
    case 'admission.filled':
      return 'A webhook gets values that we filled in';
    case 'policy.evaluated':
      return `The policy ${data.policy} has a result: ${data.result}`;
    case 'manifest.sent':
      return `The program sends the next ${data.object.kind}`;
    case 'manifest.tried':
      return `The program has tried the ${data.object.kind}`;
    case 'trial.started':
      return `The program starts on the objects in ${data.file}`;
    case 'trial.read':
      return `${data.rule} has read ${data.absent.length === 0 ? 'the clock' : 'a field that no object has'}`;
    case 'trial.searched':
      return 'The program has looked for ways around the rules';
    case 'trial.failed':
    case 'manifest.noted':
      return data.message;
    case 'admission.mutated':
      return `${data.hook ?? data.plugin} makes ${data.patch.length} ${data.patch.length === 1 ? 'change' : 'changes'} to the object`;
    case 'admission.passed':
      return `${data.plugin} ${data.isDisabled ? 'is switched off' : 'leaves the object as it is'}`;
    case 'admission.reinvoked':
      return 'The object has changed, so the mutating plugins run again';
    case 'admission.failed':
      return `${data.hook ?? data.plugin} fails: ${data.message}`;
    case 'object.validated':
      return data.causes.length === 0
        ? 'The object is valid'
        : `The object is invalid: ${data.causes[0]?.field} ${data.causes[0]?.message}`;
    case 'admission.validated':
      return `${data.hook ?? data.plugin} ${data.allowed ? 'accepts the object' : `rejects the object: ${data.message ?? ''}`}`;
    case 'response.sent':
      return `The API server answers with status ${data.status}${data.reason ? ` ${data.reason}` : ''}`;
    case 'watch.opened':
      return `${data.watcher} starts a watch on ${data.path}`;
    case 'watch.sent':
      return `${data.watcher} learns that ${data.object.kind} ${data.object.metadata.name ?? ''} ${changes[data.type] ?? 'is the same'}`;
    case 'watch.closed':
      return `The watch of ${data.watcher} ends`;
    case 'etcd.put':
      return `etcd stores ${describeEtcdKey(data.key)} as revision ${data.revision}`;
    case 'etcd.deleted':
      return `etcd deletes ${describeEtcdKey(data.key)} in revision ${data.revision}`;
    case 'etcd.compacted':
      return `etcd drops everything older than revision ${data.revision}`;
    case 'lease.granted':
      return `etcd grants a lease for ${data.ttlSeconds} s`;
    case 'lease.expired':
      return `A lease expires, and etcd deletes its ${data.keys.length} keys`;
    case 'etcd.requested':
    case 'etcd.routed':
    case 'etcd.answered':
    case 'etcd.fault':
    case 'raft.state':
    case 'raft.sent':
      return describeRaftEvent(event);
    case 'queue.moved':
      return `${nameOf(data.pod)} enters the scheduler's ${data.queue.toLowerCase()} queue (${data.event})`;
    case 'queue.left':
      return data.why === 'done'
        ? `${nameOf(data.pod)} leaves the scheduling queue`
        : `${nameOf(data.pod)} was deleted while it waited`;
    case 'pod.nominated':
      return data.node === undefined
        ? `${nameOf(data.pod)} has no nominated node`
        : `${data.node} is being freed up for ${nameOf(data.pod)}`;
    case 'cycle.started':
      return `The scheduler looks for a node for ${nameOf(data.pod)} (attempt ${data.attempt})`;
    case 'nodes.prefiltered':
      return `PreFilter: ${data.plugin} says ${data.code}`;
    case 'nodes.filtered':
      return `Filter: ${data.feasible.length} of ${data.evaluated} nodes could run ${nameOf(data.pod)}`;
    case 'nodes.postfiltered':
      return `PostFilter: ${data.plugin} says ${data.message}`;
    case 'nodes.scored':
      return `Score: ${rankNodes(data.nodes, data.totals)
        .slice(0, 3)
        .map(({ node, total }) => `${node} has ${total} points`)
        .join(', ')}`;
    case 'extender.called':
      return `The scheduler asks the extender ${data.url}`;
    case 'extender.answered':
      return data.failure
        ? `The extender ${data.url} doesn't answer (${data.failure})`
        : `The extender ${data.url} answers with status ${data.status}`;
    case 'node.selected':
      return `The scheduler picks ${data.node}${data.score === undefined ? '' : `, which has ${data.score} points`}`;
    case 'extension.called':
      return `${data.point}: ${data.plugin} says ${data.code}`;
    case 'pod.assumed':
      return `The scheduler reserves room for ${nameOf(data.pod)} on ${data.node}`;
    case 'pod.bound':
      return `${nameOf(data.pod)} is bound to ${data.node}`;
    case 'cycle.failed':
      return `${nameOf(data.pod)} gets no node: ${data.message}`;
    case 'controller.acted':
      return `${data.controller}: ${data.action} ${data.object}`;
    case 'reconcile.queued':
      return `${data.controller} queues ${nameOf(data.key)}: the ${data.change.kind} ${nameOf(data.change.key)} ${changes[data.change.type]}`;
    case 'reconcile.started':
      return `${data.controller} reconciles ${nameOf(data.key)}${data.failures > 0 ? ` (retry ${data.failures})` : ''}`;
    case 'reconcile.finished':
      return `${data.controller} is done with ${nameOf(data.key)}`;
    case 'reconcile.failed':
      return data.retryAfter === undefined
        ? data.error
        : `${data.controller} fails, and tries ${nameOf(data.key)} again in ${data.retryAfter / 1000} ms: ${data.error}`;
    case 'kubelet.pod':
      return data.operation === 'SYNC'
        ? `The kubelet looks at ${nameOf(data.pod)} again`
        : `The kubelet learns that ${nameOf(data.pod)} ${podChanges[data.operation]}`;
    case 'sync.started':
      return `The kubelet starts syncing ${nameOf(data.pod)}`;
    case 'sync.finished':
      return `The kubelet is done syncing ${nameOf(data.pod)}${data.error ? `: ${data.error}` : ''}`;
    case 'volume.mounted':
      return `The kubelet mounts the volume ${data.volume}`;
    case 'volume.unmounted':
      return `The kubelet unmounts the volumes of ${nameOf(data.pod)}`;
    case 'probe.finished':
      return `The ${data.probe} probe of ${data.container} ${data.result === 'success' ? 'succeeds' : `fails: ${data.output.trim()}`}`;
    case 'kubelet.started':
      return `The kubelet on ${data.node} starts`;
    case 'pleg.checked':
      if (data.error) return "PLEG can't check the containers";
      return `PLEG checks ${data.pod ? `the containers of ${nameOf(data.pod)}` : 'all containers'} and finds ${data.changed ? 'a change' : 'nothing new'}`;
    case 'pleg.event':
      return `The kubelet notices ${data.type} for ${nameOf(data.pod)}`;
    case 'status.generated':
      return `The kubelet has version ${data.version} of the status of ${nameOf(data.pod)}`;
    case 'kubelet.called':
      return `The API server calls the kubelet at ${data.address}: ${data.outcome}`;
    case 'stream.opened':
      return `A stream to ${nameOf(data.pod)} opens`;
    case 'stream.closed':
      return `The stream to ${nameOf(data.pod)} ${data.lost ? 'breaks' : 'closes'}`;
    case 'exec.started':
      return `${data.command[0]} starts in the container ${data.container}`;
    case 'exec.finished':
      return `The command exits with code ${data.exitCode}`;
    case 'log.read':
      return `The kubelet ${data.log ? 'reads' : "can't find"} ${data.path}`;
    case 'log.removed':
      return `${data.path} is removed`;
    case 'cri.called':
      return `The kubelet calls ${data.method}`;
    case 'cri.answered':
      return `${data.method} ${data.error ? `fails: ${data.error}` : 'is done'}`;
    case 'namespace.created':
      return `containerd creates the network namespace ${data.path}`;
    case 'cni.called':
      return `containerd calls the CNI plugin ${data.plugin} with ${data.command}`;
    case 'cni.answered':
      return `The CNI plugin ${data.plugin} ${data.error ? `fails: ${data.error}` : 'is done'}`;
    case 'registry.requested':
      return `containerd sends ${data.method} ${data.uri} to the registry`;
    case 'registry.answered':
      return `The registry answers with status ${data.status} and ${data.bytes} bytes`;
    case 'packet.sent':
      return `The node sends a packet to ${data.to}, and it’s ${data.outcome}`;
    case 'proxy.synced':
      return `kube-proxy writes the rules on ${data.node}`;
    case 'dns.answered':
      return `DNS tells ${nameOf(data.client)} that ${data.name} ${data.addresses.length > 0 ? `is ${data.addresses.join(', ')}` : "doesn't exist"}`;
    case 'traffic.sent':
      return `${nameOf(data.client ?? data.node)} connects to ${nameOf(data.service ?? data.to)}${data.endpoint ? `, which leads to ${nameOf(data.endpoint.pod ?? data.endpoint.address)}` : ''}: ${data.outcome}`;
    case 'port.opened':
      return `${nameOf(data.pod)} listens on ${data.port ? `port ${data.port}` : 'every port'}`;
    case 'port.closed':
      return `${nameOf(data.pod)} stops listening${data.port ? ` on port ${data.port}` : ''}`;
    case 'layer.unpacked':
      return `containerd unpacks the layer ${data.digest.slice(0, 19)}…`;
    case 'image.created':
      return `The node has the image ${data.image}`;
    case 'runc.called':
      return `containerd calls runc ${data.operation}`;
    case 'runc.syscall':
      return `${data.process}: ${data.call}`;
    case 'runc.answered':
      return `runc ${data.operation} exits with code ${data.exitCode}`;
    case 'container.signaled':
      return `The container ${data.container} gets ${data.signal}${data.effect === 'dropped' ? ', and Linux drops it' : ''}`;
    case 'container.state':
      return `The container ${data.container} ${{ created: 'is created', running: 'is running', exited: `exits with code ${data.exitCode ?? 0}` }[data.state]}`;
    case 'fault.began':
      return `From now on, ${describeFault(data)}`;
    case 'fault.ended':
      return `Fixed: ${describeFault(data)}`;
    case 'comparison.started':
      return 'Two schedulers get the same nodes and Pods';
    case 'comparison.day':
      return 'Both schedulers finish a day';
    case 'comparison.ended':
      return 'The comparison is over';
    case 'setup.ended':
      return 'The cluster is set up';
    case 'program.noted':
      return data.message;
  }
}

function describeFault(fault: Fault): string {
  if ('node' in fault) return `${fault.node} has no connection`;
  if ('component' in fault) return `${fault.component} is stopped`;
  if ('image' in fault) return `the image ${fault.image} is damaged`;
  return `${'registry' in fault ? fault.registry : fault.hook} doesn't answer`;
}

const rankNodes = (nodes: readonly string[], totals: readonly number[]): { node: string; total: number }[] =>
  nodes.map((node, index) => ({ node, total: totals[index] ?? 0 })).sort((a, b) => b.total - a.total);

const quote = (text: string): string => `“${text.trim().split('\n')[0] ?? ''}”`;
