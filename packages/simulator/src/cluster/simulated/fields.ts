/**
 * A table of which spec fields are simulated, for Pods, Services, workloads, volumes and NetworkPolicies. It
 * generates the "not simulated" notes and the book's page "What does this cluster simulate?". A test checks
 * it against the API's schemas. An entry also covers its field's nested fields.
 */

export interface FieldGroup {
  /** The group's heading on the book's page. */
  readonly title: string;
  /** What a "not simulated" note calls the object, such as `a probe`. */
  readonly noun: string;
  /** A space-separated list of the fields that work as on an equivalent real cluster. */
  readonly simulated: string;
  /** Caveats about some of the simulated fields, by field path. */
  readonly remarks?: Readonly<Record<string, string>>;
  /** The fields that have no effect on an equivalent real cluster either, each with the reason. */
  readonly noEffect?: Readonly<Record<string, string>>;
  readonly notSimulated?: Readonly<Record<string, UnsimulatedField>>;
  /** The nested objects that another group describes, such as a Pod's `containers`. */
  readonly parts?: Readonly<Record<string, FieldGroup>>;
}

export interface UnsimulatedField {
  /** A sentence that says what the simulation does instead. */
  readonly instead: string;
  /** Values of the field that are simulated, and so need no note. */
  readonly except?: readonly string[];
  /** A value that's simulated if the Pod has `hostNetwork`. */
  readonly withHostNetwork?: string;
}

const featureGate = 'Its feature gate is off, so the API server drops it.';
const noSeLinux = "The nodes don't have SELinux.";
const noWindows = "It's only for Windows nodes.";
const noBalancer = "The cluster has no load balancer, so a Service's external address stays pending.";
const toThePod: UnsimulatedField = { instead: "The kubelet connects to the Pod's own address." };
const probesThePod: UnsimulatedField = {
  instead: `${toThePod.instead} With hostNetwork, 127.0.0.1 works too.`,
  withHostNetwork: '127.0.0.1',
};
const notMounted: UnsimulatedField = {
  instead: "The volume can't be mounted. Use a claim with the default StorageClass.",
};
const noDevices: UnsimulatedField = { instead: 'No Pod gets a device.' };
const emptyVolume: UnsimulatedField = { instead: 'The new volume is empty.' };

const networkVolumes = { nfs: notMounted, iscsi: notMounted, fc: notMounted, flexVolume: notMounted };
const driverVolumes =
  'csi awsElasticBlockStore azureDisk azureFile cinder gcePersistentDisk portworxVolume vsphereVolume';
const removedVolumes = 'cephfs flocker glusterfs photonPersistentDisk quobyte rbd scaleIO storageos';
const volumeRemarks = {
  csi: 'The nodes have no CSI drivers, so this fails with `FailedMount`. So do cloud disks, and the types that Kubernetes has removed. A stand-in creates and attaches the volumes of a StorageClass.',
  hostPath:
    'The type `DirectoryOrCreate` creates a missing path, and `FileOrCreate` creates a missing file in an existing folder. With any other `type`, a missing path fails with `FailedMount` until you create it with `ssh`.',
};

const securityRemarks = {
  'securityContext.appArmorProfile': "The nodes don't have AppArmor, so they reject a Pod that needs it.",
};

const probe: FieldGroup = {
  title: 'Probes',
  noun: 'a probe',
  simulated:
    'exec httpGet.path httpGet.port httpGet.scheme httpGet.httpHeaders tcpSocket.port grpc.port initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold terminationGracePeriodSeconds',
  notSimulated: {
    'httpGet.host': probesThePod,
    'tcpSocket.host': probesThePod,
    'grpc.service': { instead: 'The probe checks the whole server.', except: [''] },
  },
};

const hook: FieldGroup = {
  title: 'Lifecycle hooks',
  noun: 'a lifecycle hook',
  simulated: 'exec sleep tcpSocket httpGet.path httpGet.port',
  notSimulated: {
    'httpGet.host': toThePod,
    'httpGet.httpHeaders': { instead: "They aren't sent." },
    'httpGet.scheme': { instead: 'The request uses HTTP.', except: ['HTTP'] },
  },
};

const container: FieldGroup = {
  title: 'Containers',
  noun: 'a container',
  simulated:
    'name image imagePullPolicy command args workingDir env envFrom ports.name ports.containerPort ports.hostPort ports.protocol resources.limits resources.requests resizePolicy restartPolicy restartPolicyRules volumeMounts.name volumeMounts.mountPath volumeMounts.readOnly volumeMounts.recursiveReadOnly volumeMounts.subPath volumeMounts.subPathExpr volumeDevices terminationMessagePath terminationMessagePolicy stdin stdinOnce tty targetContainerName securityContext.capabilities securityContext.privileged securityContext.runAsUser securityContext.runAsGroup securityContext.runAsNonRoot securityContext.readOnlyRootFilesystem securityContext.allowPrivilegeEscalation securityContext.procMount securityContext.seccompProfile securityContext.appArmorProfile',
  remarks: {
    ...securityRemarks,
    'securityContext.privileged':
      "The container gets the node's devices, and can mount its disk, `/dev/vda1`.",
    'resources.limits': 'With less than 4 MiB of memory, `runc create` is OOM-killed.',
    volumeDevices: "A block volume keeps data, but can't hold a filesystem.",
  },
  noEffect: {
    'lifecycle.stopSignal': featureGate,
    'securityContext.seLinuxOptions': noSeLinux,
    'securityContext.windowsOptions': noWindows,
  },
  notSimulated: {
    'ports.hostIP': {
      instead:
        "It only decides which Pods can share a hostPort. The port is open on all of the node's addresses.",
      except: ['0.0.0.0'],
    },
    'resources.claims': noDevices,
    'volumeMounts.mountPropagation': {
      instead: "Later mounts aren't shared between the node and the container.",
      except: ['None'],
    },
  },
  parts: {
    livenessProbe: probe,
    readinessProbe: probe,
    startupProbe: probe,
    'lifecycle.postStart': hook,
    'lifecycle.preStop': hook,
  },
};

const claim: FieldGroup = {
  title: 'PersistentVolumeClaims',
  noun: 'a PersistentVolumeClaim',
  simulated: 'accessModes selector resources.requests volumeName storageClassName volumeMode',
  remarks: {
    accessModes:
      'A `ReadWriteOnce` disk is attached to one node at a time. The default StorageClass makes a folder on one node instead.',
  },
  noEffect: { 'resources.limits': "The default StorageClass doesn't read it." },
  notSimulated: {
    dataSource: emptyVolume,
    dataSourceRef: emptyVolume,
    volumeAttributesClassName: {
      instead: "The claim is bound to a volume of that class, but no driver applies the class's settings.",
    },
  },
};

const volume: FieldGroup = {
  title: "A Pod's volumes",
  noun: "a Pod's volume",
  simulated: `name emptyDir hostPath configMap secret downwardAPI persistentVolumeClaim image ephemeral.volumeClaimTemplate.metadata projected.defaultMode projected.sources.configMap projected.sources.secret projected.sources.downwardAPI projected.sources.serviceAccountToken ${driverVolumes} ${removedVolumes} gitRepo`,
  remarks: volumeRemarks,
  noEffect: {
    'projected.sources.clusterTrustBundle': featureGate,
    'projected.sources.podCertificate': featureGate,
  },
  notSimulated: networkVolumes,
  parts: { 'ephemeral.volumeClaimTemplate.spec': claim },
};

const pod: FieldGroup = {
  title: 'Pods',
  noun: 'a Pod',
  simulated:
    'restartPolicy terminationGracePeriodSeconds activeDeadlineSeconds nodeName nodeSelector affinity tolerations topologySpreadConstraints schedulerName schedulingGates priority priorityClassName preemptionPolicy overhead resources os runtimeClassName serviceAccount serviceAccountName automountServiceAccountToken imagePullSecrets enableServiceLinks readinessGates hostNetwork hostPID hostIPC hostUsers shareProcessNamespace hostname hostnameOverride subdomain setHostnameAsFQDN hostAliases dnsPolicy dnsConfig.nameservers dnsConfig.searches dnsConfig.options.value securityContext.runAsUser securityContext.runAsGroup securityContext.runAsNonRoot securityContext.supplementalGroups securityContext.fsGroup securityContext.sysctls securityContext.seccompProfile securityContext.appArmorProfile',
  remarks: {
    ...securityRemarks,
    'securityContext.sysctls': 'An unsafe one is rejected with `SysctlForbidden`.',
    runtimeClassName: 'The only handler is `runc`. Any other fails with `FailedCreatePodSandBox`.',
    'dnsConfig.nameservers':
      "Only the first server is asked. Any server but the cluster's only knows outside names.",
  },
  noEffect: {
    schedulingGroup: featureGate,
    'securityContext.seLinuxOptions': noSeLinux,
    'securityContext.seLinuxChangePolicy': noSeLinux,
    'securityContext.windowsOptions': noWindows,
  },
  notSimulated: {
    resourceClaims: noDevices,
    'dnsConfig.options.name': { instead: 'Only ndots changes how names are looked up.', except: ['ndots'] },
    'securityContext.fsGroupChangePolicy': {
      instead: "A volume's files always get the group.",
      except: ['Always'],
    },
    'securityContext.supplementalGroupsPolicy': {
      instead: "Processes never get groups from the image's /etc/group.",
      except: ['Strict'],
    },
  },
  parts: {
    containers: container,
    initContainers: container,
    ephemeralContainers: container,
    volumes: volume,
  },
};

const workloadGroup = (kind: string, simulated: string): FieldGroup => ({
  title: `${kind}s`,
  noun: `a ${kind}`,
  simulated: `${simulated} selector template.metadata`,
  parts: { 'template.spec': pod },
});

const job = workloadGroup(
  'Job',
  'parallelism completions completionMode activeDeadlineSeconds backoffLimit backoffLimitPerIndex maxFailedIndexes podFailurePolicy successPolicy podReplacementPolicy ttlSecondsAfterFinished suspend managedBy manualSelector',
);

/** The field group for each kind's `spec`. The key is `Kind.group`, such as `Job.batch` or `Pod.`. */
export const specFields: Readonly<Record<string, FieldGroup>> = {
  'Pod.': pod,
  'Service.': {
    title: 'Services',
    noun: 'a Service',
    simulated:
      'type selector ports clusterIP clusterIPs externalIPs externalName sessionAffinity sessionAffinityConfig internalTrafficPolicy externalTrafficPolicy trafficDistribution publishNotReadyAddresses ipFamilies ipFamilyPolicy allocateLoadBalancerNodePorts',
    remarks: {
      ports: "Programs here only use TCP, so they can't reach a port for UDP or SCTP.",
      ipFamilies: 'The cluster only has IPv4.',
    },
    noEffect: { loadBalancerIP: noBalancer, loadBalancerClass: noBalancer },
    notSimulated: {
      loadBalancerSourceRanges: { instead: 'The rules accept every client.' },
      healthCheckNodePort: { instead: 'Nothing answers on that port.' },
    },
  },
  'Deployment.apps': workloadGroup(
    'Deployment',
    'replicas strategy minReadySeconds revisionHistoryLimit paused progressDeadlineSeconds',
  ),
  'ReplicaSet.apps': workloadGroup('ReplicaSet', 'replicas minReadySeconds'),
  'ReplicationController.': workloadGroup('ReplicationController', 'replicas minReadySeconds'),
  'DaemonSet.apps': workloadGroup('DaemonSet', 'updateStrategy minReadySeconds revisionHistoryLimit'),
  'StatefulSet.apps': {
    ...workloadGroup(
      'StatefulSet',
      'replicas serviceName podManagementPolicy updateStrategy.type updateStrategy.rollingUpdate.partition revisionHistoryLimit minReadySeconds persistentVolumeClaimRetentionPolicy ordinals volumeClaimTemplates.apiVersion volumeClaimTemplates.kind volumeClaimTemplates.metadata',
    ),
    noEffect: {
      'updateStrategy.rollingUpdate.maxUnavailable': featureGate,
      'volumeClaimTemplates.status': 'A new claim gets its own status.',
    },
    parts: { 'template.spec': pod, 'volumeClaimTemplates.spec': claim },
  },
  'Job.batch': job,
  'CronJob.batch': {
    title: 'CronJobs',
    noun: 'a CronJob',
    simulated:
      'schedule timeZone startingDeadlineSeconds concurrencyPolicy suspend successfulJobsHistoryLimit failedJobsHistoryLimit jobTemplate.metadata',
    parts: { 'jobTemplate.spec': job },
  },
  'PersistentVolumeClaim.': claim,
  'PersistentVolume.': {
    title: 'PersistentVolumes',
    noun: 'a PersistentVolume',
    simulated: `capacity accessModes claimRef persistentVolumeReclaimPolicy storageClassName volumeMode nodeAffinity volumeAttributesClassName hostPath local ${driverVolumes} ${removedVolumes}`,
    remarks: {
      ...volumeRemarks,
      local: 'A missing path fails with `FailedMount` until you create it with `ssh`.',
    },
    notSimulated: { ...networkVolumes, mountOptions: { instead: 'The volume is mounted without them.' } },
  },
  'NetworkPolicy.networking.k8s.io': {
    title: 'NetworkPolicies',
    noun: 'a NetworkPolicy',
    simulated: 'podSelector policyTypes ingress egress',
    remarks: { ingress: "Connections from the Pod's own node are always allowed." },
  },
};
