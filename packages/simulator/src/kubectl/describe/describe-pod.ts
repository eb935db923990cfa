/** `kubectl describe pod`. Source: k8s.io/kubectl/pkg/describe/describe.go, `describePod`. */

import type { Container, ContainerStatus, Pod } from '../../api/generated/core-v1.ts';
import { isTerminal } from '../../api/pod-state.ts';
import { qosClass } from '../../api/qos-class.ts';
import { age } from '../../api/tables.ts';
import {
  writeContainers,
  writeResources,
  writeSpreadConstraints,
  writeTolerations,
} from './describe-containers.ts';
import { formatLongTime, writeLabels } from './describe-object.ts';
import { writeVolumes } from './describe-volumes.ts';
import type { ObjectDescription } from './describer.ts';
import type { TabbedText } from './tabbed-text.ts';

export async function describePod(description: ObjectDescription): Promise<void> {
  const { text, now } = description;
  const pod = description.object as Pod;
  const { metadata, spec, status } = pod;
  const line = (title: string, value: unknown): void => description.line(title, value);
  // The events of a static Pod have the kubelet's own UID for the Pod, which is in this annotation.
  await description.readEvents(metadata.annotations?.['kubernetes.io/config.mirror']);
  description.writeName();
  if (spec.priority !== undefined) line('Priority', spec.priority);
  if (spec.priorityClassName) line('Priority Class Name', spec.priorityClassName);
  if (spec.runtimeClassName) line('Runtime Class Name', spec.runtimeClassName);
  if (spec.serviceAccountName) line('Service Account', spec.serviceAccountName);
  line('Node', spec.nodeName ? `${spec.nodeName}/${status.hostIP ?? ''}` : '<none>');
  if (status.startTime) line('Start Time', formatLongTime(status.startTime));
  description.writeLabelsAndAnnotations();
  if (metadata.deletionTimestamp && !isTerminal(pod)) {
    line('Status', `Terminating (lasts ${age(metadata.deletionTimestamp, now)})`);
    line('Termination Grace Period', `${metadata.deletionGracePeriodSeconds}s`);
  } else {
    line('Status', status.phase);
  }
  if (status.reason) line('Reason', status.reason);
  if (status.message) line('Message', status.message);
  const seccomp = spec.securityContext?.seccompProfile;
  if (seccomp) line('SeccompProfile', seccomp.type);
  if (seccomp?.localhostProfile) line('LocalhostProfile', seccomp.localhostProfile);
  line('IP', status.podIP ?? '');
  if (!status.podIPs?.length) line('IPs', '<none>');
  else text.line(0, 'IPs:');
  for (const { ip } of status.podIPs ?? []) text.line(1, `IP:\t${ip}`);
  description.writeController();
  if (status.nominatedNodeName) line('NominatedNodeName', status.nominatedNodeName);
  if (spec.resources) text.line(0, 'Resources:');
  writeResources(text, spec.resources, 1);
  const containers = (title: string, all?: readonly Container[], statuses?: readonly ContainerStatus[]) => {
    if (all?.length) writeContainers(text, title, all, { pod, statuses: statuses ?? [] });
  };
  containers('Init Containers', spec.initContainers, status.initContainerStatuses);
  containers('Containers', spec.containers, status.containerStatuses);
  containers('Ephemeral Containers', spec.ephemeralContainers, status.ephemeralContainerStatuses);
  writeConditions(text, 'Readiness Gates', readinessGates(pod));
  writeConditions(text, 'Conditions', status.conditions);
  writeVolumes(text, spec.volumes);
  line('QoS Class', status.qosClass || qosClass(pod));
  writeLabels(text, 'Node-Selectors', spec.nodeSelector);
  writeTolerations(text, spec.tolerations);
  writeSpreadConstraints(text, spec.topologySpreadConstraints);
  const group = spec.schedulingGroup;
  if (group) text.line(0, `SchedulingGroup:\n  PodGroupName:\t${group.podGroupName}`);
}

const readinessGates = ({ spec, status }: Pod): { type: string; status: string }[] =>
  (spec.readinessGates ?? []).map(({ conditionType }) => ({
    type: conditionType,
    status: status.conditions?.find(({ type }) => type === conditionType)?.status ?? '<none>',
  }));

function writeConditions(text: TabbedText, title: string, conditions?: { type: string; status: string }[]) {
  if (!conditions?.length) return;
  text.line(0, `${title}:\n  Type\tStatus`);
  for (const { type, status } of conditions) text.line(1, `${type} \t${status} `);
}
