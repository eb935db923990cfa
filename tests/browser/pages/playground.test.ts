// @module-tag slow
/** Tests what the Playground's experiment buttons do to a simulated cluster, and what the map animates. */
import { afterEach, expect, test, vi } from 'vitest';
import type { Experiment } from '../../../src/browser/pages/playground/experiments.ts';
import { emptyRun, playgroundRun } from '../../../src/browser/pages/playground/first-run.ts';
import { firstManifest } from '../../../src/browser/pages/playground/manifest.ts';
import { PlaygroundController } from '../../../src/browser/pages/playground/playground-controller.ts';
import { buildFilm } from '../../../src/browser/pictures/world/run/film.ts';
import type { PageRun } from '../../../src/browser/state/run/run.ts';
import { Terminal } from '../../../src/browser/state/terminal/terminal.ts';
import { PlayerPlayback } from '../../../src/browser/widgets/player/playback.ts';
import { fleetsAt } from '../../../src/explain/questions/fleet.ts';
import { appendCommands } from '../../../src/runtime/replay/typed-program.ts';
import { runText } from '../../content/run-cell.ts';
import { captionsOf } from '../pictures/film-captions.ts';
import { nodeStore } from '../state/run/node-sandbox.ts';

let terminal: Terminal;
afterEach(() => terminal.close());

function createPlayground(): PlaygroundController {
  terminal = new Terminal(nodeStore().store);
  terminal.store.setClusterSource({ firstRun: playgroundRun });
  return new PlaygroundController(terminal);
}

async function stdoutOf(line: string): Promise<string | undefined> {
  await terminal.submit(line);
  return terminal.store.answer.value?.stdout;
}

/** Runs an experiment, and returns the captions of its animation. */
async function runExperiment(playground: PlaygroundController, experiment: Experiment): Promise<string> {
  const from = terminal.store.run.value?.events.length;
  await playground.queueExperiment(experiment);
  await terminal.submit('sleep 10s');
  const { stops } = buildFilm(terminal.store.run.value ?? { events: [], untraced: [] }, from);
  return captionsOf({ stops }).join('\n');
}

test('the Playground’s experiments run one after the other on the sample app', async () => {
  const playground = createPlayground();
  const ready = () => stdoutOf('get deployment sample -o jsonpath={.status.readyReplicas}');
  expect(await runExperiment(playground, 'scale')).toContain('kubectl scales the Deployment to 6');
  expect(await ready()).toBe('6');
  expect(await runExperiment(playground, 'scale')).toContain('kubectl scales the Deployment down to 2');
  expect(await runExperiment(playground, 'rollout')).toMatch(
    /creates a ReplicaSet.*scales the ReplicaSet down to 0/s,
  );
  expect(await runExperiment(playground, 'budget')).toMatch(/cordons node-\d.*the budget says no/s);
  expect(await runExperiment(playground, 'drain')).toMatch(/cordons node-\d.*to stop.*as ready/s);
  expect(await runExperiment(playground, 'dead')).toMatch(/components stop.*NotReady.*to stop.*as ready/s);
  expect(await ready()).toBe('2');
  await runExperiment(playground, 'drain');
  expect(await stdoutOf('get nodes')).not.toContain('NotReady');
  expect(await ready()).toBe('2');
});

test('the drain and dead-node experiments show on the map, and can be exported as a program', async () => {
  const playground = createPlayground();
  const { store } = terminal;
  const playback = new PlayerPlayback(store, undefined, {
    nextFrame: () => () => {},
    prefersReducedMotion: () => false,
  });
  await playground.queueExperiment('drain');
  const cordoned = playback.film.value.stops.flatMap(({ changes }) =>
    changes.flatMap(({ name, node }) => (name === 'Cordoned' ? node : [])),
  );
  expect(cordoned).toEqual(['node-1', 'node-2', 'node-3']);

  await playground.queueExperiment('dead');
  playback.clock.seek(1);
  expect(playback.caption.value).toMatch(/^node-\d stops$/);
  playback.close();
  const run = store.run.value as PageRun;
  const [fleet] = fleetsAt(run, [run.events.length]);
  const dead = fleet?.nodes.filter(({ isDown }) => isDown).map(({ name }) => name) ?? [];
  expect(dead).toHaveLength(1);
  expect(fleet?.pods.filter(({ node }) => node === dead[0]).length).toBeGreaterThanOrEqual(1);

  const program = appendCommands(run.program, run.typed);
  const { cluster, error } = await runText(program?.files[program.entry] ?? '');
  expect(error).toBeUndefined();
  expect((await cluster?.ssh(dead[0] ?? '', 'true'))?.stderr).toContain('No route to host');
});

test('an experiment uses the reader’s own Deployment, in its namespace', async () => {
  const playground = createPlayground();
  const namespace = 'apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\n---\n';
  playground.write(namespace + firstManifest.replace('name: sample', 'name: cart\n  namespace: shop'));
  await playground.queueExperiment('scale');
  expect(await stdoutOf('get deployment cart -n shop')).toMatch(/cart +6\/6/);
});

test('an experiment reports a manifest that’s invalid or has no Deployment', async () => {
  const playground = createPlayground();
  await playground.startOver(emptyRun());
  playground.write(firstManifest.replace('replicas', 'replica'));
  await playground.queueExperiment('scale');
  expect(playground.problem.value).toContain('unknown field "spec.replica"');
  playground.write('apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n');
  await playground.queueExperiment('drain');
  expect(playground.problem.value).toBe('Add a Deployment to your YAML to try that.');
});

test('the editor and the terminal share playground.yaml', async () => {
  const playground = createPlayground();
  expect(await stdoutOf('cat playground.yaml')).toBe(firstManifest);
  await terminal.submit('sed -i s/nginx/redis/ playground.yaml');
  expect(playground.text.value).toContain('image: redis');
});

test('kubectl lists the Pods in kube-system, but the map only shows the reader’s', async () => {
  const playground = createPlayground();
  await playground.apply();
  await terminal.submit('rollout restart -n kube-system deployment coredns');
  await terminal.submit('sleep 10s');
  expect(await stdoutOf('get pods -n kube-system')).toMatch(/coredns.*kube-apiserver-control-plane +1\/1/s);
  const { stops } = buildFilm(terminal.store.run.value ?? { events: [], untraced: [] });
  expect(new Set(stops.at(-1)?.census.pods.map(({ id }) => id.slice(0, 14)))).toEqual(
    new Set(['default/sample']),
  );
});

test('an experiment that throws says so, and the next one still runs', async () => {
  const playground = createPlayground();
  vi.spyOn(console, 'warn').mockImplementationOnce(() => {});
  vi.spyOn(terminal.store, 'open').mockRejectedValueOnce(new Error('offline'));
  await playground.queueExperiment('scale');
  expect(playground.problem.value).toMatch(/^Couldn’t run that experiment/);
  expect(await runExperiment(playground, 'scale')).toContain('kubectl scales the Deployment to 6');
});
