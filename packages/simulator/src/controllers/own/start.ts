/** Starts a reader's controllers, each as soon as the API server has the kinds that it watches. */
import type { ApiClient } from '../../api/client/client.ts';
import type { Controller } from '../../plugin-api/controllers/controller.ts';
import { startNodeWatchdog } from '../../sim/node-watchdog.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { seconds } from '../../sim/time.ts';
import type { Trace } from '../../trace/trace.ts';
import type { ServedResource } from '../served-resources.ts';
import { WorkQueue } from '../work-queue.ts';
import { reportControllerError } from './messages.ts';
import { OwnController } from './own-controller.ts';

export interface OwnControllerHost {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly options: { readonly controllers?: readonly Controller[] };
}

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
/** How long to wait for a CustomResourceDefinition before reporting that its kind is missing. */
const MISSING_KIND_TIMEOUT = seconds(1);

/**
 * Starts the controllers in the cluster's options. If one is misconfigured, throws an error that suggests a
 * fix.
 */
export async function startOwnControllers(
  cluster: OwnControllerHost,
  connect: (name: string, user: string, groups: readonly string[]) => ApiClient,
): Promise<void> {
  const { sim, trace, options } = cluster;
  const { controllers = [] } = options;
  const watchdog = startNodeWatchdog();
  // Tell the watchdog, which detects endless loops, about each trace event. A big cluster can keep the thread
  // busy while a reconcile waits, which would otherwise look like a hang.
  if (watchdog) trace.subscribe(watchdog.heartbeat);
  const ready: OwnController[] = [];
  for (const [index, first] of controllers.entries()) {
    const { name } = first;
    if (!/^[\w.-]+$/.test(name))
      throw optionError(name, `A controller can't be called '${name}'. Use a name such as 'site-keeper'.`);
    if (controllers.findIndex((other) => other.name === name) < index)
      throw optionError(name, `Two controllers are called ${name}. Give each its own name.`);
    const client = connect(`controller/${name}`, `controller/${name}`, ['system:masters']);
    const controller = (): Controller => cluster.options.controllers?.[index] ?? first;
    const runner = new OwnController({ sim, trace, client, watchdog, controller });
    const missing = await watchKinds(runner, first);
    if (missing === undefined) ready.push(runner);
    else await waitForKind(sim, runner, first, missing);
  }
  for (const { queue } of ready) queue.start();
}

const optionError = (name: string, message: string): Error =>
  Object.assign(new TypeError(message), { readerCode: name, hint: '' });

/**
 * Starts all of the controller's watches. If the API server lacks a kind, starts none and returns that kind.
 */
async function watchKinds(runner: OwnController, controller: Controller): Promise<string | undefined> {
  const { watch, owns = [], alsoWatch = [] } = controller;
  const resources: ServedResource[] = [];
  for (const kind of [watch, ...owns, ...alsoWatch]) {
    const resource = await runner.kinds.find(kind);
    if (!resource) return kind;
    resources.push(resource);
  }
  const [watched, ...rest] = resources as [ServedResource, ...ServedResource[]];
  await runner.watch(watched, rest.slice(0, owns.length), rest.slice(owns.length));
  return undefined;
}

/** Starts the controller once its kinds exist, checking whenever a CustomResourceDefinition changes. */
async function waitForKind(
  sim: Simulation,
  runner: OwnController,
  controller: Controller,
  kind: string,
): Promise<void> {
  const { name, kinds, informers } = runner;
  const suggestion = kinds.canonicalKind(kind);
  if (suggestion || !/^[A-Z]/.test(kind))
    throw optionError(
      name,
      `The controller ${name} can't watch '${kind}'. Write the kind as it is in an object${suggestion ? ':' : ', such as'} '${suggestion ?? 'ConfigMap'}'.`,
    );
  let missing: string | undefined = kind;
  const attempts = new WorkQueue({
    sim,
    name,
    workers: 1,
    async sync() {
      if (missing === undefined) return;
      missing = await watchKinds(runner, controller);
      if (missing === undefined) runner.queue.start();
    },
  });
  const tryAgain = (): void => attempts.add('start');
  informers.watch(DEFINITIONS, { added: tryAgain, updated: tryAgain });
  await informers.start();
  attempts.start();
  sim.after(MISSING_KIND_TIMEOUT, () => {
    if (missing !== undefined)
      reportControllerError(
        name,
        new Error(kinds.describeMissingKind(missing)),
        'The controller starts when that kind exists.',
      );
  });
}
