/**
 * Stops and starts the API server. While it's stopped, new connections are refused, and the components'
 * requests wait. Every watch ends, and the kubelets reconnect with exponential backoff.
 * Source: client-go tools/cache/reflector.go.
 */
import { apiServerAddress } from '../api/client/client.ts';
import { TransportError } from '../api/client/transport-error.ts';
import { openWatches } from '../apiserver/endpoints/handlers-read.ts';
import type { Kubelet } from '../kubelet/kubelet.ts';
import { STEP } from '../sim/step.ts';
import { micros, millis, seconds } from '../sim/time.ts';
import type { ClusterParts, ComponentSwitch } from './parts.ts';

/** The first wait before a retry. It doubles with each try, and random jitter adds up to 100%. */
const BACKOFF_MICROS = millis(800);
const BACKOFF_MICROS_MAX = seconds(30);

export const apiServerSwitch = ({ sim, network, kubelets }: ClusterParts): ComponentSwitch => ({
  step: STEP.tcpAndTls,
  stop() {
    network.refusal = new TransportError(`dial tcp ${apiServerAddress}: connect: connection refused`);
    for (const kubelet of kubelets)
      if (kubelet.podInformer.stop()) sim.spawn(`${kubelet.name} reflector`, () => reconnect(kubelet));
    for (const close of openWatches(sim)) close();
  },
  start() {
    // Keep refusing connections if another fault, such as a stopped machine, still keeps the API server down.
    if (!sim.outages.has('kube-apiserver')) network.refusal = undefined;
  },
});

async function reconnect(kubelet: Kubelet): Promise<void> {
  const { sim, random, podInformer } = kubelet;
  sim.step = STEP.syncPod;
  let wait: number = BACKOFF_MICROS;
  const backOff = async (): Promise<void> => {
    await sim.sleep(micros(wait + random.below(wait)));
    wait = Math.min(wait * 2, BACKOFF_MICROS_MAX);
  };
  while (sim.outages.has('kube-apiserver')) await backOff();
  // The new server can't continue the old watch, so the kubelet waits once more, and lists its Pods.
  await backOff();
  await podInformer.start();
}
