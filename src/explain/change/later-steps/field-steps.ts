/** Says in which steps a Pod's fields, and the objects around a Pod, take effect. */

/**
 * The steps where a Pod's fields can take effect. A difference in any of them accounts for the field. The
 * first one teaches it.
 */
const stepsByFields: Readonly<Record<string, readonly number[]>> = {
  'nodeName nodeSelector affinity tolerations topologySpreadConstraints schedulerName schedulingGates': [
    13, 14,
  ],
  'volumes initContainers automountServiceAccountToken': [16, 17, 20],
  'containers hostname hostnameOverride setHostnameAsFQDN dnsPolicy dnsConfig': [17],
  'hostPID hostIPC shareProcessNamespace': [17],
  hostNetwork: [18],
  'image imagePullPolicy imagePullSecrets': [19, 8],
  'command args workingDir env envFrom enableServiceLinks volumeMounts volumeDevices': [20],
  'hostAliases subdomain terminationMessagePath stdin stdinOnce tty serviceAccountName': [20],
  'resources overhead': [21, 8, 13, 17],
  'securityContext hostUsers': [21, 17],
  'restartPolicy restartPolicyRules activeDeadlineSeconds postStart': [22, 21],
  'livenessProbe readinessProbe startupProbe readinessGates': [22, 23],
  ports: [24, 18],
  'preStop terminationGracePeriodSeconds finalizers': [25],
  tolerationSeconds: [28, 13],
};

/** The steps that teach the objects around a Pod. */
const stepsByKinds: Readonly<Record<string, readonly number[]>> = {
  'Service Ingress NetworkPolicy': [24],
  'ReplicaSet ReplicationController Job': [26],
  'Deployment StatefulSet DaemonSet': [27],
  PodDisruptionBudget: [28],
};

const stepsOf = (table: typeof stepsByFields, name: string): readonly number[] =>
  Object.entries(table).find(([names]) => names.split(' ').includes(name))?.[1] ?? [];

export const stepsOfField = (field: string): readonly number[] => stepsOf(stepsByFields, field);
export const stepsOfKind = (kind: string): readonly number[] => stepsOf(stepsByKinds, kind);
