import { describe, expect, it } from 'vitest';
import { Simulation } from '../../src/sim/simulation.ts';
import { steps } from '../../src/trace/steps.ts';
import { Trace } from '../../src/trace/trace.ts';

/** Builds a trace with three kubectl events, one of them an `aside`, and one from a child process. */
async function buildExampleTrace(): Promise<Trace> {
  const sim = new Simulation();
  const trace = new Trace(sim);
  const kubectl = trace.emitter('kubectl', 'kubectl/kubectl.ts');
  const kubelet = trace.emitter('kubelet/node-1', 'kubelet/kubelet.ts');
  await sim.call('run', async () => {
    kubectl('command.started', 1, { line: 'run nginx --image nginx' });
    kubectl('program.noted', 1, { message: 'beside' }, { aside: true });
    await sim.sleep('1500us');
    const worker = sim.spawn('worker', async () => {
      await sim.sleep('1s');
      kubelet('kubelet.pod', 16, { pod: 'default/nginx', operation: 'ADD' });
    });
    kubectl('command.finished', 11, { line: 'run', exitCode: 0, stdout: 'pod/nginx created\n', stderr: '' });
    await sim.join(worker);
  });
  return trace;
}

describe('a trace', () => {
  it('links each event to the one that triggered it', async () => {
    const trace = await buildExampleTrace();
    expect(trace.events.map((event) => event.cause)).toEqual([undefined, 1, 1, 1]);
    expect(trace.causes(4).map((event) => event.kind)).toEqual(['command.started', 'kubelet.pod']);
    expect(trace.effects(1).map((event) => event.id)).toEqual([2, 3, 4]);
  });

  it('can be queried by step, actor, object and kind', async () => {
    const trace = await buildExampleTrace();
    expect(trace.ofStep(1).map((event) => event.id)).toEqual([1, 2]);
    expect(trace.ofActor('kubelet').map((event) => event.id)).toEqual([4]);
    expect(trace.ofObject('nginx').map((event) => event.id)).toEqual([4]);
    expect(trace.ofKind('command.finished').map((event) => event.data.exitCode)).toEqual([0]);
  });

  it('has a stable text form, with one line per event', async () => {
    expect(String(await buildExampleTrace())).toMatchInlineSnapshot(`
      "@0.000ms #1 1 kubectl command.started {"line":"run nginx --image nginx"}
      @0.000ms #2 <1> 1 kubectl program.noted {"message":"beside"}
      @1.500ms #3 <1> 11 kubectl command.finished {"line":"run","exitCode":0,"stdout":"pod/nginx created\\n","stderr":""}
      @1001.500ms #4 <1> 16 kubelet/node-1 kubelet.pod {"pod":"default/nginx","operation":"ADD"}"
    `);
    expect(String(await buildExampleTrace())).toBe(String(await buildExampleTrace()));
  });

  it("takes an event's step from sim.step, then from the argument, then from the event's kind", async () => {
    const sim = new Simulation();
    const trace = new Trace(sim);
    const emit = trace.emitter('kubelet/node-1', 'kubelet/kubelet.ts');
    const write = { key: '/a', revision: 2, createRevision: 2, version: 1, value: {} };
    await sim.call('run', async () => {
      emit('etcd.put', write);
      emit('etcd.put', 12, write);
      sim.step = 23;
      emit('etcd.put', write);
      emit('etcd.put', 12, write);
    });
    expect(trace.events.map(({ step }) => step)).toEqual([10, 12, 23, 23]);
  });

  it('notifies subscribers until they unsubscribe', async () => {
    const sim = new Simulation();
    const trace = new Trace(sim);
    const seen: number[] = [];
    const unsubscribe = trace.subscribe((event) => seen.push(event.id));
    const emit = trace.emitter('program', 'cluster/cluster.ts');
    emit('program.noted', 1, { message: 'a' });
    unsubscribe();
    emit('program.noted', 1, { message: 'b' });
    expect(seen).toEqual([1]);
    expect(trace).toHaveLength(2);
  });

  it('freezes its events', async () => {
    const event = (await buildExampleTrace()).event(1);
    expect(Object.isFrozen(event)).toBe(true);
    expect(Object.isFrozen(event?.data)).toBe(true);
  });
});

it('`steps` lists the book’s 23 steps in five phases', () => {
  expect(steps.map((step) => step.number)).toEqual(Array.from({ length: 23 }, (_, index) => index + 1));
  expect([...new Set(steps.map((step) => step.phase))]).toEqual([
    'client',
    'gate',
    'handoff',
    'node',
    'first-breath',
  ]);
});
