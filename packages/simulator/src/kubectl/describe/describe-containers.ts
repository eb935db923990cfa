/**
 * What a Pod and a Pod template share in `kubectl describe`: containers, volumes and tolerations.
 * Source: k8s.io/kubectl/pkg/describe/describe.go, `describeContainers`, `describeVolumes`, `DescribePodTemplate`.
 */

import type {
  Container,
  ContainerPort,
  ContainerState,
  ContainerStatus,
  Pod,
  Probe,
  ResourceRequirements,
  Toleration,
  TopologySpreadConstraint,
} from '../../api/generated/core-v1.ts';
import { selectorText } from '../../api/selector-text.ts';
import { sortByKey, sortedEntries } from '../../api/sorted-keys.ts';
import type { PodTemplateSpec } from '../../api/types/apps-v1.ts';
import { omitEmpty, type StringMap } from '../cmd/records.ts';
import { escapePathSegment } from '../rest/path-segment.ts';
import { writeEnvVar } from './describe-environment.ts';
import { formatLongTime, writeAnnotations, writeLabels } from './describe-object.ts';
import { writeVolumes } from './describe-volumes.ts';
import type { TabbedText } from './tabbed-text.ts';

/** Describes the Pod template of an object such as a Deployment. */
export function writePodTemplate(text: TabbedText, template: PodTemplateSpec): void {
  const { metadata = {}, spec = { containers: [] } } = template;
  text.line(0, 'Pod Template:');
  writeLabels(text, '  Labels', metadata.labels);
  if (Object.keys(metadata.annotations ?? {}).length > 0)
    writeAnnotations(text, metadata.annotations, '  Annotations');
  if (spec.serviceAccountName) text.line(1, `Service Account:\t${spec.serviceAccountName}`);
  if (spec.initContainers?.length) writeContainers(text, '  Init Containers', spec.initContainers);
  writeContainers(text, '  Containers', spec.containers);
  writeVolumes(text, spec.volumes, '  ');
  writeSpreadConstraints(text, spec.topologySpreadConstraints, '  ');
  if (spec.priorityClassName) text.line(1, `Priority Class Name:\t${spec.priorityClassName}`);
  writeLabels(text, '  Node-Selectors', spec.nodeSelector);
  writeTolerations(text, spec.tolerations, '  ');
}

/**
 * Writes a section that describes these containers. `live` has the Pod and its container statuses, and is
 * omitted for a Pod template.
 */
export function writeContainers(
  text: TabbedText,
  title: string,
  containers: readonly Container[],
  live?: { readonly pod: Pod; readonly statuses?: readonly ContainerStatus[] },
): void {
  text.line(0, `${title}:${containers.length === 0 ? ' <none>' : ''}`);
  const indent = title.startsWith(' ') ? ' ' : '';
  for (const container of containers) {
    text.line(1, `${indent}${container.name}:`);
    const status = live?.statuses?.find(({ name }) => name === container.name);
    describeContainer(text, container, live?.pod, status);
  }
}

function describeContainer(text: TabbedText, container: Container, pod?: Pod, status?: ContainerStatus) {
  const line = (title: string, value: unknown): void => text.line(2, `${title}:\t${value}`);
  if (status) line('Container ID', status.containerID ?? '');
  line('Image', container.image);
  if (status) line('Image ID', status.imageID);
  const ports = (title: string, of: (port: ContainerPort) => number): void => {
    const texts = (container.ports ?? []).map(
      (port) => `${of(port)}/${port.protocol}${port.name ? ` (${port.name})` : ''}`,
    );
    line(texts.length > 1 ? `${title}s` : title, texts.join(', ') || '<none>');
  };
  ports('Port', ({ containerPort }) => containerPort);
  ports('Host Port', ({ hostPort = 0 }) => hostPort);
  const seccomp = container.securityContext?.seccompProfile;
  if (seccomp) line('SeccompProfile', seccomp.type);
  if (seccomp?.localhostProfile) text.line(3, `LocalhostProfile:\t${seccomp.localhostProfile}`);
  for (const [title, words] of Object.entries({ Command: container.command, Args: container.args })) {
    if (!words?.length) continue;
    text.line(2, `${title}:`);
    for (const word of words.flatMap((each) => each.split('\n'))) text.line(3, word);
  }
  if (status) {
    writeState(text, 'State', status.state);
    if (status.lastState?.terminated) writeState(text, 'Last State', status.lastState);
    line('Ready', status.ready ? 'True' : 'False');
    line('Restart Count', status.restartCount ?? 0);
  }
  writeResources(text, container.resources);
  if (container.livenessProbe) line('Liveness', probeText(container.livenessProbe));
  if (container.readinessProbe) line('Readiness', probeText(container.readinessProbe));
  if (container.startupProbe) line('Startup', probeText(container.startupProbe));
  if (container.envFrom?.length) {
    text.line(2, 'Environment Variables from:');
    for (const { configMapRef, secretRef, prefix } of container.envFrom) {
      const kind = configMapRef ? 'ConfigMap' : 'Secret';
      const { name, optional = false } = configMapRef ?? secretRef ?? {};
      const withPrefix = prefix ? ` with prefix '${prefix}'` : '';
      text.line(3, `${name}\t${kind}${withPrefix}\tOptional: ${optional}`);
    }
  }
  text.line(2, container.env?.length ? 'Environment:' : 'Environment:\t<none>');
  for (const variable of container.env ?? []) writeEnvVar(text, variable, container, pod);
  text.line(2, container.volumeMounts?.length ? 'Mounts:' : 'Mounts:\t<none>');
  const mounts = sortByKey(container.volumeMounts ?? [], ({ mountPath }) => mountPath);
  for (const { mountPath, name, readOnly, subPath } of mounts) {
    const path = subPath ? `,path=${JSON.stringify(subPath)}` : '';
    text.line(3, `${mountPath} from ${name} (${readOnly ? 'ro' : 'rw'}${path})`);
  }
  if (container.volumeDevices?.length) text.line(2, mounts.length > 0 ? 'Devices:' : 'Devices:\t<none>');
  const devices = container.volumeDevices?.toSorted((a, b) => (a.devicePath < b.devicePath ? -1 : 1));
  for (const { devicePath, name } of devices ?? []) text.line(3, `${devicePath} from ${name}`);
}

function writeState(text: TabbedText, title: string, state: ContainerState | undefined): void {
  if (state?.running) {
    text.line(2, `${title}:\tRunning`);
    text.fields(3, { Started: formatLongTime(state.running.startedAt) });
  } else if (state?.terminated) {
    const { reason, message, exitCode, signal, startedAt, finishedAt } = state.terminated;
    text.line(2, `${title}:\tTerminated`);
    text.fields(3, omitEmpty({ Reason: reason, Message: message }));
    text.line(3, `Exit Code:\t${exitCode}`);
    text.fields(
      3,
      omitEmpty({ Signal: signal, Started: formatLongTime(startedAt), Finished: formatLongTime(finishedAt) }),
    );
  } else {
    text.line(2, `${title}:\tWaiting`);
    text.fields(3, omitEmpty({ Reason: state?.waiting?.reason }));
  }
}

export function writeResources(text: TabbedText, resources?: ResourceRequirements, level = 2): void {
  writeQuantities(text, level, 'Limits', resources?.limits);
  writeQuantities(text, level, 'Requests', resources?.requests);
}

export function writeQuantities(text: TabbedText, level: number, title: string, amounts?: StringMap): void {
  const entries = sortedEntries(amounts);
  if (entries.length > 0) text.line(level, `${title}:`);
  for (const [name, amount] of entries) text.line(level + 1, `${name}:\t${amount}`);
}

function probeText(probe: Probe): string {
  const { initialDelaySeconds = 0, timeoutSeconds = 0, periodSeconds = 0 } = probe;
  const { successThreshold = 0, failureThreshold = 0 } = probe;
  const attributes = `delay=${initialDelaySeconds}s timeout=${timeoutSeconds}s period=${periodSeconds}s #success=${successThreshold} #failure=${failureThreshold}`;
  if (probe.exec) return `exec [${(probe.exec.command ?? []).join(' ')}] ${attributes}`;
  if (probe.httpGet) {
    const { scheme = 'HTTP', host = '', port, path = '' } = probe.httpGet;
    // Escape any query string too, because kubectl treats it as part of the URL's path.
    const segments = path.replace(/^(?=[^/])/, '/').split('/');
    const rest = segments.map(escapePathSegment).join('/');
    return `http-get ${scheme.toLowerCase()}://${host.includes(':') ? `[${host}]` : host}:${port}${rest} ${attributes}`;
  }
  if (probe.tcpSocket)
    return `tcp-socket ${probe.tcpSocket.host ?? ''}:${probe.tcpSocket.port} ${attributes}`;
  if (probe.grpc) return `grpc <pod>:${probe.grpc.port} ${probe.grpc.service ?? ''} ${attributes}`;
  return `unknown ${attributes}`;
}

export function writeTolerations(text: TabbedText, tolerations?: readonly Toleration[], indent = ''): void {
  const sorted = sortByKey(tolerations ?? [], ({ key }) => key ?? '');
  const lines = sorted.map(({ key = '', value, effect, operator, tolerationSeconds }) => {
    const what = `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
    const exists = operator === 'Exists' && !value ? `${key || effect ? ' ' : ''}op=Exists` : '';
    const seconds = tolerationSeconds === undefined ? '' : ` for ${tolerationSeconds}s`;
    return what + exists + seconds;
  });
  text.list(0, `${indent}Tolerations`, lines);
}

export function writeSpreadConstraints(
  text: TabbedText,
  constraints?: TopologySpreadConstraint[],
  indent = '',
): void {
  const sorted = sortByKey(constraints ?? [], ({ topologyKey }) => topologyKey);
  sorted.forEach(({ topologyKey, whenUnsatisfiable, maxSkew, labelSelector }, index) => {
    const title = index === 0 ? `${indent}Topology Spread Constraints:` : indent;
    const selected = labelSelector ? ` for selector ${selectorText(labelSelector) || '<none>'}` : '';
    const rule = `${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is exceeded`;
    text.line(0, `${title}\t${rule}${selected}`);
  });
}
