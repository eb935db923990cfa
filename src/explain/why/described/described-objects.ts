/** Turns the output of `kubectl describe pod` and `kubectl describe node` back into objects, as far as it shows them. */

import { indentOf } from '@one-pod/simulator/workbench/export/kubectl-yaml.ts';
import { plainLine } from '@one-pod/simulator/workbench/export/pasted-text.ts';
import { groupBy } from '../../group-by.ts';
import type { ClusterExport } from '../cluster-export.ts';
import { showsNode } from '../from-events.ts';
import { assignmentIn } from '../messages/events.ts';
import { UNNAMED } from '../pods.ts';
import { Description } from './description.ts';
import { type EventRow, findQuotedEvents, parseEventRows } from './event-rows.ts';
import { asOneLine, unwrap } from './wrapped-lines.ts';

/** The largest event age that's converted to a timestamp, in seconds. That's about a century. */
const AGE_MAX = 3e9;

export class DescribeOutputParser {
  readonly #cluster: ClusterExport;
  #lines: string[] = [];
  /** The index in `#lines` of the last non-blank line. */
  #last = -1;

  constructor(cluster: ClusterExport) {
    this.#cluster = cluster;
  }

  line(pasted: string): void {
    const line = plainLine(pasted);
    if (line.trim() !== '') {
      if (startsObject(this.#lines[this.#last] ?? '', line)) {
        const name = this.#lines.splice(this.#last)[0] ?? '';
        this.end();
        // Restore the `Name:` line's indentation, which is often lost when text is selected and copied.
        this.#lines = [' '.repeat(indentOf(line)) + name.trimStart()];
      }
      this.#last = this.#lines.length;
    }
    this.#lines.push(line);
  }

  end(): void {
    const pasted = withoutMargin(this.#lines);
    const lines = unwrap(pasted).filter((line) => line.trim() !== '');
    const description = new Description('', lines);
    const rows = parseEventRows(lines);
    if (description.has('Allocatable')) addNode(description, this.#cluster);
    else if (isWholePod(description, rows)) addPod(description, rows, this.#cluster);
    else
      addPartialPods(
        description,
        rows.length > 0 ? rows : findQuotedEvents(asOneLine(pasted)),
        this.#cluster,
      );
    this.#lines = [];
    this.#last = -1;
  }
}

/**
 * Whether two consecutive lines start an object's description. A volume also has a `Name:`, but that's
 * indented or followed by `Optional:`.
 */
const startsObject = (first: string, second: string): boolean =>
  /^\s*Name:/.test(first) &&
  (/^\s*(?:Namespace|Roles?|Labels):/.test(second) ||
    (first.startsWith('Name:') && !/^Optional:/.test(second)));

/** Removes the indentation common to all lines, and the blank lines of double-spaced text. */
function withoutMargin(lines: readonly string[]): string[] {
  const filled = lines.filter((line) => line.trim() !== '');
  const isDoubleSpaced =
    filled.length > 2 && lines.every((line, index) => !line.trim() || !lines[index + 1]?.trim());
  const margin = new RegExp(`^ {0,${indentOf(filled[0] ?? '')}}`);
  const isDescription = /^\s*[A-Z][\w -]*:/.test(filled[0] ?? '');
  return (isDoubleSpaced ? filled : lines).map((line) => (isDescription ? line.replace(margin, '') : line));
}

/**
 * Whether a Pod's description is complete enough to diagnose. It needs container states if the Pod has a
 * node, or else its tolerations.
 */
function isWholePod(pod: Description, events: readonly EventRow[]): boolean {
  const containers = pod.part('Containers').parts;
  if (pod.text('Node') ?? assignmentIn(events).node)
    return containers.some((each) => each.has('State')) || (containers.length > 0 && pod.has('Tolerations'));
  return containers.length > 0 && pod.has('Node') && pod.has('Tolerations');
}

/**
 * Adds stub Pods for events pasted without their Pod, or for a description that lost lines or its
 * indentation.
 */
function addPartialPods(description: Description, rows: readonly EventRow[], cluster: ClusterExport): void {
  const ofPods = rows.filter(({ kind = 'pod' }) => kind.toLowerCase() === 'pod');
  const groups = groupBy(ofPods, ({ namespace, name }) => [namespace, name]);
  const isPod = description.has('Name') && (description.has('Node') || description.has('Containers'));
  for (const events of groups.length === 0 && isPod ? [[]] : groups) {
    if (!isPod && !events.some(isAboutPlacement)) continue;
    const assigned = assignmentIn(events);
    const name = events[0]?.name ?? description.text('Name') ?? assigned.name ?? UNNAMED;
    const namespace =
      events[0]?.namespace ?? description.text('Namespace') ?? assigned.namespace ?? 'default';
    addEvents(events, name, namespace, cluster);
    cluster.addPartialPod(name, namespace, description.text('Node')?.split('/')[0]);
  }
}

const isAboutPlacement = (event: EventRow): boolean =>
  showsNode(event) || /^(?:FailedScheduling|Nominated|\w+ScaleUp)$/.test(event.reason);

/**
 * Adds rows as Event objects. Only ages are known, so the timestamps count back from the Unix epoch, and are
 * only good for ordering.
 */
function addEvents(
  events: readonly EventRow[],
  name: string,
  namespace: string,
  cluster: ClusterExport,
): void {
  const hasAges = events.every(({ age }) => age !== undefined);
  for (const [index, { type, reason, message, from, fieldPath, age = 0 }] of events.entries())
    cluster.add({
      kind: 'Event',
      metadata: { name: `${name}.${index}`, namespace },
      involvedObject: { kind: 'Pod', name, namespace, fieldPath },
      type,
      reason,
      message,
      reportingComponent: from,
      lastTimestamp: hasAges && age < AGE_MAX ? new Date(-age * 1_000).toISOString() : undefined,
    });
}

function addPod(pod: Description, events: readonly EventRow[], cluster: ClusterExport): void {
  const [name, namespace] = [pod.text('Name') ?? UNNAMED, pod.text('Namespace') ?? 'default'];
  const [containers, initContainers] = [pod.part('Containers').parts, pod.part('Init Containers').parts];
  const [kind, owner] = pod.text('Controlled By')?.split('/') ?? [];
  const isTerminating = pod.text('Status')?.startsWith('Terminating');
  // In "Terminating (lasts 5m)", the time counts from the end of the grace period, and is `<invalid>` before
  // it.
  const isOverdue = /lasts \d/.test(pod.text('Status') ?? '');
  const grace = /^\d+/.exec(pod.text('Termination Grace Period') ?? '')?.[0];
  cluster.add({
    kind: 'Pod',
    metadata: {
      name,
      namespace,
      labels: pod.labels('Labels'),
      ownerReferences: owner && [{ kind, name: owner, controller: true }],
      deletionTimestamp: isTerminating ? (isOverdue ? new Date(-1_000).toISOString() : 'unknown') : undefined,
      deletionGracePeriodSeconds: grace && Number(grace),
    },
    spec: {
      nodeName: pod.text('Node')?.split('/')[0] ?? assignmentIn(events).node,
      priority: Number(pod.text('Priority') ?? 0),
      containers: containers.map(containerOf),
      initContainers: initContainers.map(containerOf),
      resources: resourcesOf(pod.part('Resources')),
      readinessGates: pod
        .table('Readiness Gates')
        .flatMap(([type]) => (type === 'Type' ? [] : [{ conditionType: type }])),
      nodeSelector: pod.labels('Node-Selectors'),
      tolerations: pod.list('Tolerations').map(taintOf),
      volumes: pod.part('Volumes').parts.map((volume) => ({
        name: volume.name,
        persistentVolumeClaim: volume.text('ClaimName') && { claimName: volume.text('ClaimName') },
      })),
    },
    status: {
      phase: isTerminating ? undefined : pod.text('Status'),
      reason: pod.text('Reason'),
      message: pod.text('Message'),
      nominatedNodeName: pod.text('NominatedNodeName'),
      conditions: conditionsOf(pod),
      containerStatuses: containers.flatMap(statusOf),
      initContainerStatuses: initContainers.flatMap(statusOf),
    },
  });
  cluster.sources.set(`${namespace}/${name}`, 'describe');
  addEvents(events, name, namespace, cluster);
}

const resourcesOf = (owner: Description) => ({
  requests: owner.values('Requests'),
  limits: owner.values('Limits'),
});

function containerOf(container: Description): object {
  const ports = (container.text('Host Ports') ?? container.text('Host Port') ?? '').matchAll(/(\d+)\/(\w+)/g);
  return {
    name: container.name,
    image: container.text('Image'),
    resources: resourcesOf(container),
    ports: [...ports].map(([, port, protocol]) => ({ hostPort: Number(port), protocol })),
  };
}

function statusOf(container: Description): object[] {
  if (!container.has('State')) return [];
  const stateOf = (state: Description) => ({
    [state.value.toLowerCase()]: {
      reason: state.text('Reason'),
      // `cluster.add` drops a terminated container's message, which is program output and may be private.
      message: state.text('Message'),
      exitCode: Number(state.text('Exit Code') ?? 0),
    },
  });
  return [
    {
      name: container.name,
      ready: container.text('Ready') === 'True',
      restartCount: Number(container.text('Restart Count') ?? 0),
      state: stateOf(container.part('State')),
      lastState: stateOf(container.part('Last State')),
    },
  ];
}

const conditionsOf = (object: Description): object[] =>
  object
    .table('Conditions')
    .flatMap(([type, status = '']) => (/^(?:True|False|Unknown)$/.test(status) ? [{ type, status }] : []));

/**
 * Parses a taint or a toleration: `key=value:NoSchedule`, `key:NoExecute op=Exists for 300s` or `op=Exists`.
 */
function taintOf(text: string): object {
  const rest = text.replace(/(?:^| )op=Exists/, '');
  const [, key, value, effect] = /^([^=: ]+)?(?:=([^: ]*))?(?::(\w+))?/.exec(rest) ?? [];
  return { key, value, effect, operator: rest === text ? 'Equal' : 'Exists' };
}

function addNode(node: Description, cluster: ClusterExport): void {
  const nodeName = node.text('Name');
  // Skip a description that lost its indentation, because the node would seem to have no capacity.
  if (node.part('Allocatable').parts.length === 0) return;
  cluster.add({
    kind: 'Node',
    metadata: { name: nodeName, labels: node.labels('Labels') },
    spec: { unschedulable: node.text('Unschedulable') === 'true', taints: node.list('Taints').map(taintOf) },
    status: { allocatable: node.values('Allocatable'), conditions: conditionsOf(node) },
  });
  const [total = '', ...table] = node.list('Non-terminated Pods');
  const rows = [
    ...table.join(' ').matchAll(/(?<!\S)(\S+) +(\S+) +(\S+) \(\d+%\) +\S+ \(\d+%\) +(\S+) \(\d+%\)/g),
  ];
  cluster.isCutOff ||= rows.length !== Number(/\d+/.exec(total)?.[0]);
  for (const [, namespace, name, cpu, memory] of rows) {
    if (cluster.get('pods', `${namespace}/${name}`)) continue;
    const requests = { cpu, memory };
    const spec = { nodeName, containers: [{ name, resources: { requests } }] };
    cluster.add({ kind: 'Pod', metadata: { name, namespace }, spec });
    cluster.sources.set(`${namespace}/${name}`, 'node');
  }
}
