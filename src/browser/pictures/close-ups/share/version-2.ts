/**
 * Keeps pictures working that other sites embed with a version 2 URL. Such a URL only holds the settings that
 * differ from that release's defaults. This file lists those defaults, and converts the settings for the
 * current programs.
 */

import { field } from '../places/field.ts';
import { runFlags } from '../places/lists.ts';
import { literal } from '../places/literal.ts';
import { type Settings, withSettings } from '../settings.ts';

export interface ReleasedEmbed<Old = Settings> {
  readonly defaults: Old;
  /** Converts version 2 settings to current ones. Omit it if their names and meanings are the same. */
  settings?(old: Old): Settings;
  /**
   * Edits the card's text after the settings are applied, for old settings that have no current control. Old
   * values are untrusted, and must not be inserted as code.
   */
  edit?(text: string, old: Old): string;
}

const step = <Old>(embed: ReleasedEmbed<Old>): ReleasedEmbed => embed as ReleasedEmbed;

const doubled = (cpu: string): string => `${Number.parseFloat(cpu) * (cpu.endsWith('m') ? 2 : 2000)}m`;

export const version2: Readonly<Record<string, ReleasedEmbed>> = {
  'command-line': step({
    defaults: { name: 'nginx', image: 'nginx', flags: [] as string[] },
  }),

  kubeconfig: step({
    defaults: { KUBECONFIG: '~/.kube/config:prod.conf', flag: '--context prod', uniqueNames: false },
    settings: ({ KUBECONFIG, uniqueNames }) => ({
      KUBECONFIG: KUBECONFIG.replaceAll('prod.conf', 'prod.yaml'),
      uniqueNames,
    }),
    edit: (text, { flag }) => withSettings(text, { flags: flag ? [flag] : [] }, { flags: runFlags }),
  }),

  'tcp-and-tls': step({
    defaults: { impostor: '', flags: [] as string[] },
  }),

  post: step({
    defaults: { emptyCache: true, second: 'run web --image nginx' },
  }),

  authentication: step({
    defaults: {
      name: 'kubernetes-admin',
      issuer: 'kubernetes',
      sendCertificate: true,
      sendToken: false,
      apiVersion: 'authentication.k8s.io/v1',
    },
    settings: ({ name, issuer, sendCertificate, sendToken }) => ({
      name,
      issuer,
      user: sendCertificate ? (sendToken ? 'both' : 'me') : sendToken ? 'robot' : 'guest',
    }),
  }),

  authorization: step({
    defaults: { rule: '--verb create --resource pods', nodeName: 'node-1', asker: '--as jane' },
    settings: ({ asker }) => ({ creator: 'jane', usesSecret: true, question: `get secret db ${asker}` }),
    edit(text, { rule, nodeName }) {
      const listed = (flag: RegExp): string[] =>
        [...rule.matchAll(flag)].flatMap(([, list = '']) => list.split(','));
      return withSettings(
        text.replace(/(?<=name: |pod: ')nginx/g, 'app'),
        { nodeName, verbs: listed(/--verb[ =](\S+)/g), resources: listed(/--resource[ =](\S+)/g) },
        {
          nodeName: field('pod.yaml', 'spec.nodeName', { absent: '' }),
          verbs: field('role.yaml', 'rules.0.verbs'),
          resources: field('role.yaml', 'rules.0.resources'),
        },
      );
    },
  }),

  'mutating-admission': step({
    defaults: { busyDay: false, automount: true, disabled: [] as string[], unmount: false, optOut: false },
    settings: ({ busyDay, automount, disabled }) => ({ busyDay, automount, disabled, reinvokes: busyDay }),
    edit: (text, { unmount, optOut }) =>
      text.replace(
        "team: 'web' };",
        [
          '$&',
          unmount && 'delete spec.containers[0]?.volumeMounts;',
          optOut && 'spec.automountServiceAccountToken = false;',
        ]
          .filter(Boolean)
          .join('\n    '),
      ),
  }),

  'defaulting-and-validation': step({
    defaults: { cpuLimit: '2', cpuRequest: '', memoryLimit: '' },
    edit: (text, old) =>
      withSettings(text.replace(/nodeLabels:[^)]*,/, "nodes: [{ name: 'node-1', cpu: '4' }],"), old, {
        memoryLimit: field('pod.yaml', 'spec.containers.0.resources.limits.memory', { absent: '' }),
      }),
  }),

  'validating-admission': step({
    defaults: {
      busyDay: false,
      lists: ['containers'],
      level: 'privileged',
      apiVersion: 'admissionregistration.k8s.io/v1',
      name: 'your-policy',
    },
    settings: ({ busyDay, lists, level }) => ({
      busyDay,
      level,
      sendsRisky: !busyDay,
      readsInit: lists.includes('initContainers'),
    }),
    edit: (text, { lists }) =>
      lists.includes('containers') ? text : text.replace(/!object\.spec\.containers[\s\S]*?\)$/m, 'true'),
  }),

  'etcd-and-raft': step({
    defaults: { stopped: ['etcd-3', 'etcd-2'], backAfter: 0 },
    edit: (text, { stopped: [member = 'etcd-3'] }) =>
      withSettings(text, { member }, { member: literal('cluster.start(') }),
  }),

  created: step({
    defaults: { image: 'nginx', nodeName: '', stopped: [] as string[] },
  }),

  'watch-fan-out': step({
    defaults: { pods: '/api/v1/pods', fieldSelector: '', breaks: false, resumes: false },
    settings: ({ fieldSelector, breaks, resumes }) => ({
      fieldSelector,
      breaks,
      reconnects: breaks ? (resumes ? 'resume' : 'restart') : 'no',
    }),
    edit: (text, { pods }) => (/^[\w./-]+$/.test(pods) ? text.replaceAll('/api/v1/pods', pods) : text),
  }),

  filter: step({
    defaults: { isCordoned: true, disk: 'ssd', cpu: '1500m', busyDay: false },
  }),

  score: step({
    defaults: { taintWeight: 3, yourWeight: 1, favorite: 'none', busyDay: false, roomWeight: 1 },
  }),

  bind: step({
    defaults: {
      cpu: '600m',
      redisAfter: '0ms',
      fails: false,
      columns: 'POD:.metadata.name,NODE:.spec.nodeName',
    },
    // Double the CPU request, because the node has one CPU in version 2, and two in the current program.
    settings: ({ cpu, redisAfter, fails }) => ({ cpu: doubled(cpu), redisAfter, fails }),
    edit: (text, { cpu }) =>
      text.replace(/(name: redis[\s\S]*cpu: )1200m/, (_, before) => before + doubled(cpu)),
  }),

  'sync-pod': step({
    defaults: { cached: [] as string[], automount: true, dirs: [] as string[] },
    settings: ({ cached, automount, dirs }) => ({
      cached,
      automount,
      volume: dirs.length > 0 ? 'emptyDir' : '',
    }),
  }),

  'run-pod-sandbox': step({
    defaults: {
      victim: 'nginx',
      shareProcessNamespace: false,
      hostNetwork: false,
      inside: 'exec nginx -- cat /proc/1/comm',
    },
  }),

  'cni-add': step({
    defaults: { image: 'nginx', link: 'up', tool: 'curl -sSI' },
  }),

  'image-pull': step({
    defaults: { image: 'nginx', onNode: [] as string[] },
  }),

  'create-container': step({
    defaults: { image: 'nginx', command: [] as string[], args: ['nginx', '-v'] },
  }),

  runc: step({
    defaults: { image: 'nginx', command: ['ngnix', '-v'] },
    settings: ({ image, command }) => ({ image, command: command[0] === 'ngnix' ? ['ngnix'] : command }),
  }),

  pleg: step({
    defaults: {
      script: 'nginx; sleep 5; exit 1',
      restartPolicy: 'Always',
      probe: false,
      path: '/api/v1/namespaces/default/pods/nginx/proxy/',
    },
  }),

  'status-patch': step({
    defaults: {
      startSeconds: 3,
      probe: false,
      periodSeconds: 10,
      path: '/api/v1/namespaces/default/pods/nginx/proxy/',
    },
    settings: ({ startSeconds, probe, periodSeconds }) => ({
      startSeconds,
      probeSeconds: probe ? periodSeconds : 0,
    }),
  }),

  'first-request': step({
    defaults: { withoutNginx: [] as string[], hasProbe: true, port: 80 },
    settings: ({ withoutNginx, ...old }) => ({
      ...old,
      web1Sleeps: withoutNginx.includes('web-1'),
      web2Sleeps: withoutNginx.includes('web-2'),
      web3Sleeps: withoutNginx.includes('web-3'),
    }),
  }),

  deleting: step({
    defaults: { handler: '', preStopSeconds: 0, graceSeconds: 30 },
  }),

  'coming-back': step({
    defaults: { firstPod: 'delete', secondPod: 'keep', isPaused: false, isYours: true, left: '', right: '' },
    settings({ left, right, ...old }) {
      const actions: Settings = {
        'get POD': 'keep',
        'delete POD': 'delete',
        'label POD app=debug --overwrite': 'relabel',
      };
      return {
        ...old,
        firstPod: actions[left] ?? (left || old.firstPod),
        secondPod: actions[right] ?? (right || old.secondPod),
      };
    },
  }),

  rollout: step({
    defaults: { preStopSeconds: 0, hasProbe: false, startSeconds: 0 },
  }),

  'node-dies': step({
    defaults: { failure: 'power', downSeconds: 3600 },
    // Version 2's program polled every ten seconds, and ended before the repair if that took seven minutes or
    // more.
    settings: ({ failure, downSeconds }) =>
      downSeconds < 420
        ? { failure, downSeconds: 10 * Math.max(1, Math.ceil(downSeconds / 10)), isRepaired: true }
        : { failure },
  }),
};
