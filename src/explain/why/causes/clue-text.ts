/**
 * The sentences that describe a stuck Pod's stage (how far it got) and its clues (facts such as a missing
 * Secret). They're only for display, so no code depends on their wording.
 */
import { KUBERNETES_RELEASE } from '@one-pod/simulator/api/kubernetes-version.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import { code, count, formatNamed } from '../../words.ts';
import { containerOf } from '../pods.ts';
import type { Clue, ClueKind } from './clue.ts';
import type { Diagnosis, PodStage } from './stages.ts';

/**
 * A stage's texts: a phrase that follows "The Pod is", an explanation, and a hint for when no clue has a fix.
 */
type StageText = readonly [state: string, text: string, hint?: string];

export function describeStage(diagnosis: Diagnosis, pod: ReadonlyPod): StageText {
  const { stage, container, isInit, exit, restarts = 0 } = diagnosis;
  const subject = container ? `The ${isInit ? 'init ' : ''}container ${code(container)}` : 'A container';
  const { image } = containerOf(pod, container) ?? {};
  const exited =
    exit?.reason === 'OOMKilled' ? 'ran out of memory' : `exited${exit ? ` with code ${exit.exitCode}` : ''}`;
  const [node, unready] = ['waiting for its node', 'running, but not ready'];
  const program = 'Its log may say why. Check its `command`, `args` and `env`.';
  const final = "and the Pod won't be restarted.";
  const texts: Record<PodStage, StageText> = {
    'no node': [node, 'No kubelet watches for this Pod.'],
    'silent node': [
      node,
      "The node's kubelet has stopped responding, so the Pod's status may be out of date.",
    ],
    'unready node': ["not ready, because its node isn't", 'The Pod itself shows no fault.'],
    unreported: [
      node,
      "The node's kubelet hasn't reported on the Pod yet.",
      'If that takes more than a few seconds, check the node.',
    ],
    'turned away': ['not running', `It failed with the reason ${code(pod.status?.reason)}, ${final}`],
    'before sandbox': [
      'starting',
      'The kubelet has to mount its volumes, set up its network and pull its images.',
    ],
    volume: ['waiting for a volume', "The kubelet doesn't start anything until all volumes are mounted."],
    sandbox: ['waiting for its sandbox', "The container runtime couldn't create the sandbox."],
    network: ['waiting for its network', "The node's network plugin hasn't given it an IP address."],
    'before image': ['starting', 'Its volumes and its network are ready, so the image is next.'],
    pulling: ['waiting for its image', 'The node is still pulling the image.'],
    'not pulled': [
      'waiting for its image',
      `The node can't pull ${image ? code(image) : 'the image'}.`,
      'Check the name and the tag, and whether the registry needs a password.',
    ],
    pulled: ['starting', 'The image is there, and the container is being created.'],
    'not created': [
      'unable to create a container',
      `${subject} can't be created, and the kubelet keeps trying.`,
    ],
    created: ['starting', "The container has been created, but its program hasn't started."],
    'not started': ['unable to start its program', `${subject} failed to start.`],
    started: ['starting', "A container has started, but the kubelet hasn't reported that yet."],
    initializing: [
      'waiting for an init container',
      `${subject} is still running, and the others can't start until it's done.`,
    ],
    exited: ['not ready, because a container has exited', `${subject} ${exited}.`, program],
    'backing off': [
      'waiting to restart a container',
      `${subject} ${exited}. The kubelet waits longer before each restart.`,
      program,
    ],
    succeeded: ['not running', 'All of its containers have finished.'],
    failed: ['not running', `${exit ? `${subject} ${exited}` : 'It failed'}, ${final}`, program],
    'startup probe': [unready, `${subject} isn't passing its startup probe.`, 'Check its `startupProbe`.'],
    'readiness probe': [
      unready,
      `${subject} isn't passing its readiness probe.`,
      'Check its `readinessProbe`.',
    ],
    unready: [unready, 'Its `Ready` condition is false.'],
    restarted: [
      'running, but has been restarted',
      `${subject} has been restarted ${count(restarts, 'time')}. Last time, it ${exited}.`,
      program,
    ],
    ready: ['running', 'The Pod has been through all 23 steps.'],
    scheduled: ['scheduled', "There's no event from its kubelet that shows what happened next."],
    error: ['unable to run a container', 'The kubelet reported an error.'],
    'past start': [
      'past its start',
      "A container has started. Events don't show whether it's still running, or ready.",
    ],
    unhealthy: ['failing a probe', 'A container has started, and has failed a probe at least once.'],
    stopped: ['being stopped or restarted', 'The kubelet has stopped a container.'],
  };
  return texts[stage];
}

export function describeClue(clue: Clue): readonly [text: string, fix: string | undefined] {
  const { kind, object, value: raw } = clue;
  const [name, value, field, to] = [clue.name, raw, clue.field, clue.to].map((each) => each && code(each));
  const probe = clue.field?.replace(/Probe$/, '');
  const root = 'The Pod forbids root, and the container would run as root.';
  const rest = 'to see the rest.';
  const real = 'Try it on a real cluster.';
  const texts: Record<ClueKind, string> = {
    'no object': `It needs the ${object} ${name}, which isn't in its namespace.`,
    'no key': `${name ? `The ${object} ${name}` : "The volume's source"} has no key ${value}.`,
    'no host path': `The node doesn't have ${value}, or it's another type of file.`,
    'removed volume': `Kubernetes has removed ${value} volumes.`,
    'attached elsewhere': `Its volume is still attached to another node${name ? `, where the Pod ${name} uses it` : ''}.`,
    'mount failed': `It can't mount ${value}.`,
    'no runtime': `The node has no runtime called ${value}.`,
    'no address': 'The node has run out of addresses for Pods.',
    'pull limit': 'The registry limits how often you may pull.',
    'other platform': "The image was built for another kind of CPU than the node's.",
    'pull denied': "The registry won't say whether this image exists.",
    'untrusted registry': "The node doesn't trust the registry's certificate.",
    'unreachable registry': "The node can't reach the registry.",
    'no image': "The registry doesn't have that name with that tag.",
    'never pulled': 'With `imagePullPolicy: Never`, it has to be on the node before the Pod starts.',
    'invalid image':
      "That isn't a valid image name. A name can have lowercase letters, digits and a few separators.",
    'root image': root,
    'root user': root,
    'named user': "The image names its user, so the kubelet can't tell whether that's root.",
    'no program': `The image has no program ${value}.`,
    'folder over file': `The volume is a folder, and it's mounted over the file ${value}.`,
    'memory unit': `The memory limit of ${name} is ${value}, which means ${raw?.replace('m', ' thousandths of a')} byte${raw?.endsWith('m') ? '' : 's'}.`,
    'unsafe sysctl': `The node's kubelet doesn't allow the sysctl ${value}.`,
    'other system': "The Pod asks for another operating system than its node's.",
    'no room': `The node doesn't have enough ${value} left.`,
    'hook failed': 'The kubelet stopped it, because its `postStart` hook failed.',
    'out of memory': 'The kernel stops a container that uses more than its limit.',
    'no command': 'A shell exits with 127 if a command is missing.',
    'program ended': 'Its program has finished, but `restartPolicy: Always` expects it to keep running.',
    'killed by probe': `The kubelet stopped it, because it failed its ${probe} probe.`,
    'probe refused': "Nothing listens on the probe's port.",
    'probe status': `The program answers the probe with ${raw}.`,
    'probe failed': 'It gets no requests from a Service until it does.',
    'readiness gate': `It's waiting for a controller to set the condition ${value}.`,
    'node pressure': `The kubelet evicted it, because the node was low on ${value}.`,
    'disk limit': 'The kubelet evicted it, because it wrote more to disk than its limit allows.',
    'node not ready': "While a node isn't ready, its Pods don't count as ready, even if they still run.",
    'grace period': `The kubelet gives its containers ${raw ? `up to ${count(Number(raw), 'second')}` : 'a grace period'} to exit, and then kills them.`,
    'not stopped': "Its grace period is over, but the kubelet hasn't finished stopping it.",
    unconfirmed: `Only the kubelet can confirm that its containers have stopped, and the node ${name} ${raw ? 'has stopped responding' : "isn't in the export"}.`,
    finalizers: `It's held by ${formatNamed('finalizer', raw?.split(',') ?? [])}. A Pod stays until it has none.`,
    // Empty, because scheduler-text.ts describes problems with PersistentVolumeClaims.
    'unusable claim': '',
    'invalid document': "kubectl found a mistake in the document, and didn't send it.",
    'wrong version': `Kubernetes ${KUBERNETES_RELEASE} has no ${name} in ${value}.`,
    'custom kind': `${name} isn't built in, and this cluster has no CustomResourceDefinition for it.`,
    'late definition': `The definition of ${name} is in the same file, but kubectl had looked up the kinds before it was ready.`,
    'webhook denied': 'Your webhook said no, so the Pod was never stored.',
    'webhook failed': 'Your webhook failed, and by default that rejects the Pod.',
    'not admitted': `It needs the ${object} ${name}, and admission checks that it exists.`,
    'rejected object': `It needs the ${object} ${name}, which has a mistake and wasn't stored.`,
    patch: "This looks like a patch for Kustomize, which isn't a whole object.",
    'unknown field': `There's no field ${field}.`,
    'wrong type': "A value has the wrong type or format, so the API server can't read the document.",
    'pod security': "The namespace enforces a Pod Security level that the Pod doesn't meet.",
    quota: "The namespace's ResourceQuota doesn't allow this.",
    'name taken': 'That name is taken.',
    forbidden: "That user isn't allowed to do this.",
    unquoted: `${field} has to be text, and YAML reads its value as a number or as true or false.`,
    quoted: `${field} can't be text.`,
    'quota needs': `The namespace's ResourceQuota counts ${value}, so every container has to have it.`,
    'too large to apply':
      'Its annotations are over the limit of 256 KiB. `kubectl apply` keeps a copy of the whole object in one.',
    'selector mismatch': "The `selector` asks for a label that the Pod's template doesn't have.",
    'above limit': `A container requests ${value} of ${name}, which is more than its limit, ${to}.`,
    'no volume': `A container mounts the volume ${value}, which isn't in the Pod's \`volumes\`.`,
    'invalid name': `${value} has a character that isn't allowed in ${field}.`,
    'no profile': `The node doesn't have the ${raw} profile that the Pod asks for.`,
    required: `Validation requires ${field}, so nothing was stored.`,
    invalid: 'Validation found a mistake, so nothing was stored.',
    rejected: 'The API server rejected the request, so nothing was stored.',
    'no pod wanted': `The ${object} says ${code(`${clue.field?.split('.').at(-1)}: ${raw}`)}, so there's no Pod to write. That may be what you want.`,
    'no node matches': `A DaemonSet only makes Pods for the nodes that match it, and none of ours ${value ? `has ${value}` : 'does'}.`,
    'not selected': `The Service selects Pods with ${value}, and this Pod doesn't have that.`,
    'no server': 'The Pod has finished, so the Service has nowhere to send the request.',
    'no port name': `No container has a port called ${value}.`,
    'wrong port': `The request reached the Pod, but nothing there listens on port ${raw}.`,
    'not listening': `The Pod counts as ready, but two minutes later, nothing listens on port ${raw} yet.`,
    'undeclared port': `The request went to port ${raw}, which no container declares, so the stand-in doesn't listen there.`,
    'network policy': `The NetworkPolicy ${name} covers the Pod, and no rule lets a client reach port ${raw}.`,
    'no node': `We can find no node ${name}.`,
    'own image': 'Our simulated registry only accepts names that look like those of published images.',
    'no values': `It reads the ${object} ${name}, which has no values.`,
    'no cert-manager': `cert-manager would create it from the ${object} ${name}, but doesn't run on this cluster.`,
    'needs a server':
      "It may need something that this cluster doesn't have, such as a Service or the internet.",
    'needs Linux': "It may need a part of Linux that our nodes don't have.",
    'no webhook server':
      "The manifest registers a webhook, and the program behind it doesn't really run here.",
    'no driver': `${value ? `The volume ${value}` : 'A volume'} needs a driver or a server that this cluster doesn't have.`,
    'no device': "The Pod claims a device, and this cluster doesn't have any.",
    'stand-in': `But a stand-in ran in place of ${value}, and the real image may behave differently.`,
    'stand-in user': `The Pod forbids root, and leaves the choice of user to the image. We don't know which user the real ${value} has.`,
    'stand-in job': `The Job ${name} may be meant to create it, but only a stand-in runs in that Job.`,
    'engine gap': `This may be why: ${raw}`,
    unexplained: object ? `No controller here has acted on the ${object}.` : 'The request got no answer.',
  };
  const fixes: Partial<Record<ClueKind, string | undefined>> = {
    'no object': 'Create it, and the kubelet will go on by itself.',
    'no key': 'Add the key, or correct its name in the Pod.',
    'no host path': "Create it on the node, or change the volume's `type`.",
    'removed volume': "Use that storage's CSI driver, with a claim.",
    'attached elsewhere':
      'Stop the other Pod that uses it. For a Deployment, set `strategy.type` to `Recreate` and run one replica. If the other node is off for good, delete its Node, or give it the taint `node.kubernetes.io/out-of-service`.',
    'mount failed': "Check that volume's source, and its driver on the node.",
    'no runtime': 'Install it, or remove `runtimeClassName`.',
    'no address': 'Run fewer Pods on it, or give it a larger range.',
    'pull limit': `Log in with ${field}, or use a mirror.`,
    'other platform': "Build it for the node's platform.",
    'pull denied': 'Check its name. If the image is private, add `imagePullSecrets`.',
    'untrusted registry': "Add the registry's CA to the node.",
    'unreachable registry': "Check the registry's name, and the node's network.",
    'no image': 'Correct the name or the tag.',
    'never pulled': 'Load it onto the node, or remove `imagePullPolicy`.',
    'invalid image': 'Replace any placeholder with a real name.',
    'root image': 'Set `runAsUser` to another ID, or use an image that has its own user.',
    'root user': 'Set `runAsUser` to a number other than 0.',
    'named user': 'Set `runAsUser` to its number.',
    'no program': raw?.includes(' ')
      ? `Write ${code(`command: [sh, -c, ${JSON.stringify(raw)}]`)}, or one word in each item.`
      : 'Correct the first item of `command`, or use an image that has that program.',
    'folder over file': `Add ${code(`subPath: ${raw?.split('/').at(-1)}`)} to that mount, if that's the file's name in the volume.`,
    'memory unit': `${value} should be ${to}.`,
    'unsafe sysctl': `Remove it from ${field}, or add it to the kubelet's \`allowedUnsafeSysctls\`.`,
    'no room':
      'Request less. If the Pod has a `nodeName` of its own, remove it, so that the scheduler picks a node.',
    'hook failed': "Check the hook's command.",
    'out of memory': 'Raise `limits.memory`, or make the program use less.',
    'no command': 'Check the commands in the script.',
    'program ended': 'Give it a command that keeps running, or use a Job.',
    'killed by probe': `Check what its ${field} asks for, or give the program more time.`,
    'probe refused': 'Use the port that the program listens on.',
    'probe status': "Check the probe's `path`.",
    'probe failed': `Check what its ${field} asks for.`,
    'readiness gate': 'Run that controller, or remove `readinessGates`.',
    'node pressure': `Request as much ${value} as the Pod uses, or free some on the node.`,
    'disk limit': 'Raise the limit, or write less.',
    'node not ready': 'Check the node and its kubelet.',
    'not stopped': "Look at the kubelet's log on its node.",
    unconfirmed: 'Bring the node back. If its machine is off for good, delete the Node.',
    finalizers: raw?.includes('batch.kubernetes.io/job-tracking')
      ? 'The Job controller removes its finalizer once it has counted the Pod. Check that kube-controller-manager runs, and that no webhook rejects updates of the Pod.'
      : `Check the controller that added each one. If it's gone for good, remove its entry from ${field}.`,
    'unusable claim': `Add ${name ? `the ${object} ${name}` : `a volume for ${value}`}, or take the claim out of the Pod's \`volumes\`.`,
    'invalid document': 'Every document needs an `apiVersion`, a `kind` and a `metadata.name`.',
    'wrong version': to
      ? `Write ${code(`apiVersion: ${clue.to}`)} and ${code(`kind: ${object}`)}. Some fields may have changed, too.`
      : 'Check the spelling. If it’s right, the kind has been removed.',
    'custom kind':
      "Your own cluster may have one. It would also need the program that acts on this kind, which can't run here.",
    'late definition': 'On a real cluster, apply the definition first, or apply the file twice.',
    'webhook denied': 'Let it return `allowed: true`, or switch it off.',
    'webhook failed': 'Fix its program, or switch it off.',
    'not admitted': 'Your own cluster may have it. Add it to the manifest, before the workload.',
    'rejected object': `Fix the ${object} first.`,
    patch: 'Use the output of `kubectl kustomize` instead.',
    'unknown field': 'Check its spelling and its indentation.',
    'wrong type':
      "Check the units of quantities, such as `256Mi`, which fields are lists, and that a Secret's `data` is base64.",
    'pod security': value
      ? `Set ${value}, and whatever else the message lists.`
      : 'Remove the settings that the message lists.',
    quota: 'Set requests and limits that fit the quota, or raise it.',
    'name taken': 'Choose another one.',
    forbidden: 'Run the command without `--as`.',
    unquoted: 'Put the value in quotes.',
    quoted: 'Write its value without quotes.',
    'quota needs': `Add ${code(`resources.${raw?.includes('.') ? '' : 'requests.'}${raw}`)} to each container.`,
    'too large to apply': 'On your cluster, use `kubectl apply --server-side`.',
    'selector mismatch': `Copy each label in \`spec.selector\` to ${field}, with the same value.`,
    'above limit': `Lower the request to ${to}, or raise the limit to ${value}.`,
    'no volume': `Add a volume with ${code(`name: ${raw}`)}, or use the name of one that's there.`,
    'invalid name': `Use lowercase letters, digits and dashes, as in ${code(
      raw
        ?.toLowerCase()
        .replace(/[^a-z\d]+/g, '-')
        .replace(/^-|-$/g, ''),
    )}.`,
    'no profile': `Set it up on the node, or remove it from ${field}.`,
    required: `Add ${field}.`,
    invalid: field && (value ? `Set ${field} to one of ${value}.` : `Correct ${field}.`),
    'no pod wanted': `Change it to ${to} to see a Pod.`,
    'no node matches':
      'Your own nodes may match. To see a Pod here, remove the `nodeSelector` or the node affinity.',
    'not selected': "If the Service is meant for this Pod, make its `selector` match the Pod's labels.",
    'no server': 'A Service needs Pods that keep running.',
    'no port name': "Make `targetPort` match a port's name, or use its number.",
    'wrong port': to
      ? `Set \`targetPort\` to ${to}, if the program listens there.`
      : 'Set `targetPort` to the port that the program listens on. `containerPort` alone opens nothing.',
    'not listening': `Add a ${field} for that port, so that the Pod only gets requests once it listens.`,
    'undeclared port': `Set \`targetPort\` to ${to}, or add ${raw} to the container's \`ports\` if your app listens there.`,
    'network policy': `That may be what you want. If not, add an \`ingress\` rule for port ${raw}.`,
    'no node': 'Remove `nodeName`, or name a node that exists.',
    'own image':
      'Check the name and the tag. For an image of your own, put its registry or your user name in front.',
    'no values': 'Fill in the values that the program needs.',
    'needs a server': 'Add that to the manifest if you can.',
    'needs Linux': `Leave that command out ${rest}`,
    'no webhook server': `Leave out the webhook configuration ${rest}`,
    'no driver': `Replace it with an \`emptyDir\` ${rest}`,
    'no device': `Remove ${field} ${rest}`,
    'stand-in': field ? `Remove that ${probe === clue.field ? 'init container' : 'probe'} ${rest}` : real,
    'stand-in user': `Set \`runAsUser\` to a number other than 0 ${rest}`,
    unexplained: real,
  };
  return [texts[kind], fixes[kind]];
}
