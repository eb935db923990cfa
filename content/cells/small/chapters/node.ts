/** Runs commands.yaml on one node with a pretend runtime. */
import type { Client } from '../../../../src/compact/client.ts';
import type { Typed } from '../../../../src/compact/driver/entries.ts';
import { node } from '../../../../src/compact/driver/manifests.ts';
import { runCommands } from '../../../../src/compact/driver/run-commands.ts';
import {
  Terminal,
  UnknownCommand,
} from '../../../../src/compact/driver/terminal.ts';
import type { KubeObject } from '../../../../src/compact/objects.ts';
import { Store } from '../../../../src/compact/store.ts';
import {
  type Columns,
  columnsByKind,
} from '../../../../src/compact/tables.ts';
import { Runtime } from './runtime.ts';
import { syncPods } from './sync.ts';

const NODE = 'node-1';
const HELP =
  'Each line is a dash and a command: kubectl …, ' +
  `start scheduler, start kubelet ${NODE}, ask runtime, ` +
  'or crash POD.';

// A column for the only node wouldn't fit on a phone.
const podColumns: Columns = {
  Status: ({ status }) => status?.reason ?? status?.phase,
  Restarts: ({ status }) => Object(status).restarts ?? 0,
};

/** @param keepRunning the kubelet's half after `syncPods` */
export async function runOnNode(
  keepRunning?: (
    api: Client,
    runtime: Runtime,
  ) => Promise<void>,
): Promise<void> {
  const store = new Store();
  store.put(`nodes/${NODE}`, node(NODE, 3) as KubeObject);
  const columns = { ...columnsByKind, Pod: podColumns };
  const terminal = new Terminal({ store, columns, shell });
  const runtime = new Runtime(terminal.network);

  function startKubelet(): void {
    terminal.start('kubelet', async (api) => {
      await Promise.all([
        keepRunning?.(api, runtime),
        syncPods(api, NODE, runtime),
      ]);
    });
  }

  async function shell(typed: Typed): Promise<void> {
    const line = typed.line.replace(/\s+/g, ' ');
    const [, crashed] = /^crash (\S+)$/.exec(line) ?? [];
    const refuse = (message: string): void => {
      typed.printed.push(message);
      typed.failed = true;
    };
    if (/^kubectl\b|^start scheduler$/.test(line))
      await terminal.run(typed);
    else if (line === 'ask runtime')
      typed.printed.push(describeSandboxes(runtime));
    else if (crashed) {
      if (!runtime.crash(crashed))
        refuse(`${crashed} isn't running.`);
    } else if (line !== `start kubelet ${NODE}`)
      throw new UnknownCommand();
    else if (terminal.writers.has('kubelet'))
      refuse('The kubelet is already running.');
    else startKubelet();
  }

  await runCommands(terminal, HELP);
}

function describeSandboxes(runtime: Runtime): string {
  const lines = [...runtime.sandboxes].map(([pod, address]) => {
    const state = runtime.containers.get(pod)?.state;
    const container = state
      ? `container ${state}`
      : 'no container';
    return `${pod}: sandbox at ${address}, ${container}`;
  });
  return lines.join('\n') || 'There are no sandboxes.';
}
