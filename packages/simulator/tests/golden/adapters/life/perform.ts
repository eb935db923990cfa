/** Performs a scenario's actions, on a real cluster or on the engine. */
import { type Action, SERVICE } from './recording.ts';

export interface Operator {
  /** Runs kubectl in the scenario's namespace, and resolves with its output. Rejects if it fails. */
  kubectl(line: string, stdin?: string): Promise<string>;
  sleep(seconds: number): Promise<void>;
  request(address: string): Promise<void>;
  /** Sends requests until the function that it returns is called. */
  startTraffic(address: string): () => Promise<void>;
  kubelet(what: 'stop' | 'start'): Promise<void>;
}

export async function perform(actions: readonly Action[], operator: Operator): Promise<void> {
  const { kubectl } = operator;
  const address = () => kubectl(`get service ${SERVICE} -o 'jsonpath={.spec.clusterIP}'`);
  const firstPod = () => kubectl(`get pods -o 'jsonpath={.items[0].metadata.name}'`);
  let stopTraffic: (() => Promise<void>) | undefined;
  try {
    for (const action of actions) {
      if ('kubectl' in action) {
        const line = action.kubectl;
        await kubectl(line.includes('$POD') ? line.replace('$POD', await firstPod()) : line);
      } else if ('create' in action)
        await kubectl('create --validate=false -f -', JSON.stringify(action.create));
      else if ('sleep' in action) await operator.sleep(action.sleep);
      else if ('kubelet' in action) await operator.kubelet(action.kubelet);
      else if (action.request === 'once') await operator.request(await address());
      else if (action.request === 'start') stopTraffic = operator.startTraffic(await address());
      else await stopTraffic?.();
    }
  } finally {
    await stopTraffic?.();
  }
}
