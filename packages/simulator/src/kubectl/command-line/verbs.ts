/** kubectl's verbs (subcommands), such as `get`. Each one loads on first use, except for `kubectl run`. */

import type { Simulation } from '../../sim/simulation.ts';
import { creatable } from '../create/creatable.ts';
import { run } from '../run.ts';
import { runFlags } from './run-flags.ts';
import type { Verb } from './verb.ts';

type Loader = Verb | (() => Promise<Verb>);

const verb = (flags: Verb['flags'], body: Verb['body']): Verb => ({ flags, body });

/** Maps a command's name, such as `get` or `rollout status`, to the loader for its code. */
const loaders: Readonly<Record<string, Loader>> = {
  annotate: () => import('../cmd/label.ts').then((file) => verb(file.annotateFlags, file.annotate)),
  'api-resources': () =>
    import('../cmd/api-resources.ts').then((file) => verb(file.apiResourcesFlags, file.apiResources)),
  'api-versions': () => import('../cmd/api-resources.ts').then((file) => verb({}, file.apiVersions)),
  apply: () => import('../apply/apply.ts').then((file) => verb(file.applyFlags, file.apply)),
  'apply edit-last-applied': () =>
    import('../apply/set-last-applied.ts').then((file) =>
      verb(file.editLastAppliedFlags, file.editLastApplied),
    ),
  'apply set-last-applied': () =>
    import('../apply/set-last-applied.ts').then((file) =>
      verb(file.setLastAppliedFlags, file.setLastApplied),
    ),
  'apply view-last-applied': () =>
    import('../apply/view-last-applied.ts').then((file) =>
      verb(file.viewLastAppliedFlags, file.viewLastApplied),
    ),
  attach: () => import('../cmd/exec.ts').then((file) => verb(file.attachFlags, file.attach)),
  'auth can-i': () => import('../cmd/auth.ts').then((file) => verb(file.canIFlags, file.canI)),
  'auth reconcile': () =>
    import('../cmd/reconcile.ts').then((file) => verb(file.reconcileFlags, file.reconcile)),
  'auth whoami': () => import('../cmd/auth.ts').then((file) => verb(file.whoAmIFlags, file.whoAmI)),
  autoscale: () => import('../cmd/autoscale.ts').then((file) => verb(file.autoscaleFlags, file.autoscale)),
  'certificate approve': () =>
    import('../cmd/certificate.ts').then((file) => verb(file.certificateFlags, file.approve)),
  'certificate deny': () =>
    import('../cmd/certificate.ts').then((file) => verb(file.certificateFlags, file.deny)),
  'cluster-info': () => import('../cmd/cluster-info.ts').then((file) => verb({}, file.clusterInfo)),
  'cluster-info dump': () =>
    import('../cmd/cluster-info-dump.ts').then((file) => verb(file.dumpFlags, file.dump)),
  'config current-context': () =>
    import('../cmd/config.ts').then((file) => verb(file.currentContextFlags, file.currentContext)),
  'config get-contexts': () =>
    import('../cmd/config.ts').then((file) => verb(file.getContextsFlags, file.getContexts)),
  'config delete-cluster': () =>
    import('../cmd/config-set.ts').then((file) => verb({}, file.deleteEntry('cluster'))),
  'config delete-context': () =>
    import('../cmd/config-set.ts').then((file) => verb({}, file.deleteEntry('context'))),
  'config delete-user': () =>
    import('../cmd/config-set.ts').then((file) => verb({}, file.deleteEntry('user'))),
  'config get-clusters': () => import('../cmd/config.ts').then((file) => verb({}, file.getClusters)),
  'config get-users': () => import('../cmd/config.ts').then((file) => verb({}, file.getUsers)),
  'config rename-context': () => import('../cmd/config-set.ts').then((file) => verb({}, file.renameContext)),
  'config set': () =>
    import('../cmd/config-set.ts').then((file) =>
      verb({ 'set-raw-bytes': { kind: 'bool' } }, file.setProperty),
    ),
  'config set-cluster': () =>
    import('../cmd/config-set.ts').then((file) => verb(file.setClusterFlags, file.setCluster)),
  'config set-context': () =>
    import('../cmd/config-set.ts').then((file) => verb(file.setContextFlags, file.setContext)),
  'config set-credentials': () =>
    import('../cmd/config-set.ts').then((file) => verb(file.setCredentialsFlags, file.setCredentials)),
  'config unset': () => import('../cmd/config-set.ts').then((file) => verb({}, file.unsetProperty)),
  'config use-context': () => import('../cmd/config-set.ts').then((file) => verb({}, file.useContext)),
  'config view': () => import('../cmd/config.ts').then((file) => verb(file.viewFlags, file.view)),
  cordon: () => import('../cmd/cordon.ts').then((file) => verb(file.cordonFlags, file.cordon)),
  cp: () => import('../cmd/cp.ts').then((file) => verb(file.cpFlags, file.cp)),
  create: () => import('../create/create.ts').then((file) => verb(file.createFlags, file.create)),
  ...Object.fromEntries(
    Array.from(creatable, ([words, kind]) => [
      `create ${words}`,
      () => import('../create/create-kind.ts').then(({ loadCreateVerb }) => loadCreateVerb(kind)),
    ]),
  ),
  'create token': () =>
    import('../create/create-token.ts').then((file) => verb(file.createTokenFlags, file.createToken)),
  debug: () => import('../cmd/debug.ts').then((file) => verb(file.debugFlags, file.debug)),
  delete: () => import('../cmd/delete.ts').then((file) => verb(file.deleteFlags, file.deleteResources)),
  describe: () => import('../describe/describe.ts').then((file) => verb(file.describeFlags, file.describe)),
  diff: () => import('../apply/diff.ts').then((file) => verb(file.diffFlags, file.diff)),
  drain: () => import('../cmd/drain.ts').then((file) => verb(file.drainFlags, file.drain)),
  edit: () => import('../edit/edit.ts').then((file) => verb(file.editFlags, file.edit)),
  events: () => import('../cmd/events.ts').then((file) => verb(file.eventsFlags, file.events)),
  exec: () => import('../cmd/exec.ts').then((file) => verb(file.execFlags, file.exec)),
  explain: () => import('../explain/explain.ts').then((file) => verb(file.explainFlags, file.explain)),
  expose: () => import('../cmd/expose.ts').then((file) => verb(file.exposeFlags, file.expose)),
  get: () => import('../cmd/get.ts').then((file) => verb(file.getFlags, file.get)),
  'kuberc set': () =>
    import('../kuberc/kuberc-set.ts').then((file) => verb(file.kubercSetFlags, file.kubercSet)),
  'kuberc view': () =>
    import('../kuberc/kuberc-set.ts').then((file) => verb(file.kubercViewFlags, file.kubercView)),
  kustomize: () => import('../kustomize/build.ts').then((file) => verb(file.kustomizeFlags, file.kustomize)),
  label: () => import('../cmd/label.ts').then((file) => verb(file.labelFlags, file.label)),
  logs: () => import('../cmd/logs.ts').then((file) => verb(file.logsFlags, file.logs)),
  patch: () => import('../cmd/patch.ts').then((file) => verb(file.patchFlags, file.patch)),
  'port-forward': () =>
    import('../cmd/port-forward.ts').then((file) => verb(file.portForwardFlags, file.portForward)),
  proxy: () => import('../cmd/proxy.ts').then((file) => verb(file.proxyFlags, file.proxy)),
  replace: () => import('../cmd/replace.ts').then((file) => verb(file.replaceFlags, file.replace)),
  'rollout history': () =>
    import('../cmd/rollout-history.ts').then((file) => verb(file.historyFlags, file.history)),
  'rollout pause': () => import('../cmd/rollout.ts').then((file) => verb(file.changeFlags, file.pause)),
  'rollout restart': () => import('../cmd/rollout.ts').then((file) => verb(file.changeFlags, file.restart)),
  'rollout resume': () => import('../cmd/rollout.ts').then((file) => verb(file.changeFlags, file.resume)),
  'rollout status': () =>
    import('../cmd/rollout-status.ts').then((file) => verb(file.statusFlags, file.rolloutStatus)),
  'rollout undo': () => import('../cmd/rollout-history.ts').then((file) => verb(file.undoFlags, file.undo)),
  run: verb(runFlags, run),
  scale: () => import('../cmd/scale.ts').then((file) => verb(file.scaleFlags, file.scale)),
  'set env': () => import('../cmd/set-env.ts').then((file) => verb(file.setEnvFlags, file.setEnv)),
  'set image': () => import('../cmd/set.ts').then((file) => verb(file.setImageFlags, file.setImage)),
  'set resources': () =>
    import('../cmd/set.ts').then((file) => verb(file.setResourcesFlags, file.setResources)),
  'set selector': () => import('../cmd/set.ts').then((file) => verb(file.setSelectorFlags, file.setSelector)),
  'set serviceaccount': () =>
    import('../cmd/set.ts').then((file) => verb(file.setServiceAccountFlags, file.setServiceAccount)),
  'set subject': () => import('../cmd/set.ts').then((file) => verb(file.setSubjectFlags, file.setSubject)),
  taint: () => import('../cmd/taint.ts').then((file) => verb(file.taintFlags, file.taint)),
  'top node': () => import('../cmd/top.ts').then((file) => verb(file.topNodeFlags, file.topNode)),
  'top pod': () => import('../cmd/top.ts').then((file) => verb(file.topPodFlags, file.topPod)),
  uncordon: () => import('../cmd/cordon.ts').then((file) => verb(file.cordonFlags, file.uncordon)),
  version: () => import('../cmd/version.ts').then((file) => verb(file.versionFlags, file.version)),
  wait: () => import('../cmd/wait.ts').then((file) => verb(file.waitFlags, file.wait)),
};

/** The top-level commands, such as `get` and `rollout`, in alphabetical order. */
export const verbNames: readonly string[] = [
  ...new Set(Object.keys(loaders).map((name) => name.replace(/ .*/, ''))),
].sort();

export const hasVerb = (name: string): boolean => Object.hasOwn(loaders, name);

/** Loads a verb. Check the name with `hasVerb` first. */
export async function loadVerb(name: string, sim: Pick<Simulation, 'load'>): Promise<Verb> {
  const loader = loaders[name] as Loader;
  return typeof loader === 'function' ? sim.load(loader) : loader;
}

/** Whether the words name a verb, or a group of verbs such as `rollout`. */
export const leadsToVerb = (words: string): boolean =>
  Object.keys(loaders).some((name) => `${name} `.startsWith(`${words} `));
