/**
 * Runs kubectl at an earlier moment. A separate API server holds the objects as they were then, and its clock stands
 * still. It's read-only. A command that tries to write is refused, and its result has `forks` set. If a
 * command needs a node, a watch or time to pass, its result also has `needsRunningCluster` set.
 */

import type { ApiRequest, Transport } from '../api/client/client.ts';
import type { CustomResourceDefinition } from '../api/generated/apiextensions-v1.ts';
import type { KubeObject } from '../api/object.ts';
import { createAdmissionChain } from '../apiserver/admission/chain.ts';
import { ApiServer } from '../apiserver/api-server.ts';
import { findKind } from '../apiserver/resources/registry.ts';
import { Etcd } from '../etcd/etcd.ts';
import { etcdAt, type Run } from '../history/history.ts';
import { type Kubeconfig, kubeconfig } from '../kubectl/clientcmd/kubeconfig.ts';
import { CommandError } from '../kubectl/errors/errors.ts';
import { type CommandResult, kubectl } from '../kubectl/kubectl.ts';
import type { KubectlEnvironment } from '../kubectl/session.ts';
import { withNotes } from '../kubectl/terminal/command-notes.ts';
import { localPorts } from '../kubectl/terminal/local-ports.ts';
import type { CommandOptions, Terminal } from '../kubectl/terminal/terminal.ts';
import { ConnectionError } from '../linux/network.ts';
import { notesOf } from '../sim/notes.ts';
import { Simulation } from '../sim/simulation.ts';
import { formatDuration, type Micros } from '../sim/time.ts';
import { Trace } from '../trace/trace.ts';
import { Network } from '../wire/dial-tcp-tls.ts';
import { runInShell } from '../workstation/shell.ts';
import { missesItsObject, opensLocalPort } from './command-changes.ts';
import { needsMetricsServer } from './metrics-on-demand.ts';
import { provideNetwork } from './provide-network.ts';

/** Runs a kubectl command against the cluster as it was after the first `position` events. */
export async function kubectlInThePast(
  line: string,
  position: number,
  record: Run,
  options: CommandOptions,
): Promise<CommandResult & { readonly forks: boolean; readonly needsRunningCluster?: boolean }> {
  const at = (record.events[position - 1]?.at ?? 0) as Micros;
  const sim = new Simulation();
  const trace = new Trace(sim);
  const etcd = new Etcd(sim, trace);
  const admission = createAdmissionChain();
  const server = new ApiServer({ sim, trace, etcd, admission, aggregatedRoles: true });
  const network = new Network(sim, trace, server);
  let usedNetwork = false;
  let forks = needsMetricsServer(line, { events: record.events.slice(0, position) });
  let needsRunningCluster = false;
  const onUnanswerable = (): void => {
    needsRunningCluster = true;
  };
  const onWrite = (): void => {
    forks = true;
  };
  const run = async (): Promise<CommandResult> => {
    await sim.sleep(at);
    await restoreObjects(server, etcd, record, position);
    const connect = async ({ certificate }: Kubeconfig) =>
      readOnlyTransport(await network.dial('kubectl', certificate), at, onWrite, onUnanswerable);
    // Watches are refused here, so no command should keep running. Interrupt any that does.
    const terminal: Terminal = {
      edits: true,
      pace: async ({ opens }) => {
        if (opens) refuseWrite(at, onWrite);
        onUnanswerable();
        return 'interrupt';
      },
    };
    const environment: KubectlEnvironment = {
      ...options,
      terminal,
      sim,
      trace,
      kubeconfig,
      connect,
      notesHiddenErrors: true,
      shell: (script) => runInShell(script, environment),
    };
    // Containers and proxies need a running cluster, so note whether the command tries to reach one.
    provideNetwork(sim, async () => {
      usedNetwork = true;
      throw new ConnectionError('unreachable');
    });
    const [result, notes] = await notesOf(sim).runAtPrompt(() => kubectl(line, environment));
    return withNotes(result, notes);
  };
  // Some programs, such as ssh, don't expect a cluster without a network, and throw.
  const result = await sim.call('kubectl', run).catch((error: unknown) => {
    if (!usedNetwork) throw error;
  });
  // A changed kubeconfig or an open port has to last for the next commands.
  forks ||= result?.files?.[kubeconfig.path] !== undefined || localPorts(sim).size > 0;
  forks ||= opensLocalPort(trace) || missesItsObject(trace);
  const needs =
    !forks && (usedNetwork || needsRunningCluster) ? { forks: true, needsRunningCluster: true } : { forks };
  if (result && !usedNetwork && localPorts(sim).size === 0) return { ...result, ...needs };
  const stderr = `error: you're looking at an earlier moment of the run (${formatDuration(at)}), where no program is running. Go to the end of the run and try again\n`;
  return { stdout: '', stderr, exitCode: 1, ...needs };
}

/** Adds the simulator's own notes below a command's output. */
/** Fills etcd with the objects as they were after `position` events, each at its original revision. */
async function restoreObjects(server: ApiServer, etcd: Etcd, record: Run, position: number): Promise<void> {
  const state = etcdAt(record, position);
  const versions = [...state.keys.values()].sort((a, b) => a.modRevision - b.modRevision);
  const definitions = versions
    .map(({ value }) => value as CustomResourceDefinition)
    .filter((object) => object?.kind === 'CustomResourceDefinition');
  for (const { value, modRevision } of versions) {
    const object = value as KubeObject;
    if (typeof object?.kind !== 'string') continue;
    let resource = findKind(object.apiVersion, object.kind);
    if (!resource) {
      const { findMoreKind } = await server.sim.load(() => import('../apiserver/resources/more-kinds.ts'));
      resource = findMoreKind(object.apiVersion, object.kind, definitions);
    }
    if (resource) server.storage.load(resource, object, modRevision);
  }
  if (etcd.revision < state.revision) etcd.load('/past', '', state.revision);
}

const reviews = /^\/apis\/(?:authorization|authentication)\.k8s\.io\//;
/** The paths that a node or the real API server has to answer. */
const livePaths =
  /\/(?:pods|nodes|services)\/[^/]+\/(?:log|exec|attach|portforward|proxy)\b|^\/(?:livez|readyz|healthz|metrics|apis\/metrics)/;

function refuseWrite(at: Micros, onWrite: () => void): never {
  onWrite();
  throw new CommandError(
    `you're looking at an earlier moment of the run (${formatDuration(at)}), where you can't change anything. Go to the end of the run and try again`,
  );
}

function readOnlyTransport(
  transport: Transport,
  at: Micros,
  onWrite: () => void,
  onUnanswerable: () => void,
): Transport {
  return {
    roundTrip(request: ApiRequest) {
      // Reviews and dry runs depend on the program's own authorizers and webhooks, which this server lacks.
      const isLive =
        livePaths.test(request.path) || reviews.test(request.path) || request.query?.dryRun === 'All';
      // Only the server that issued a token knows it.
      if (isLive || request.headers?.['authorization']) onUnanswerable();
      if (isLive || request.method === 'GET') return transport.roundTrip(request);
      return refuseWrite(at, onWrite);
    },
    watch() {
      onUnanswerable();
      throw new CommandError(
        `you're looking at an earlier moment of the run (${formatDuration(at)}), so there's nothing to watch. Go to the end of the run, or leave out -w`,
      );
    },
  };
}
