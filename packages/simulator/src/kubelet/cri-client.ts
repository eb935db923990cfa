/** Sends the kubelet's calls to the container runtime, such as containerd, and records them in the trace. */

import { deepFreeze } from '../api/object.ts';
import { CriError, type CriMethod, type CriRequest, type CriResponse } from '../api/types/cri-v1.ts';
import type { Emit } from '../trace/trace.ts';
import type { KubeletCore } from './kubelet-core.ts';

const imageMethods: readonly CriMethod[] = ['ImageStatus', 'PullImage'];

export class CriClient {
  /** The error that every call rejects with while the runtime is stopped. */
  refusal: CriError | undefined;
  readonly #context: KubeletCore;
  readonly #emitAsRuntime: Emit;

  constructor(context: KubeletCore) {
    this.#context = context;
    this.#emitAsRuntime = context.options.trace.emitter(`containerd/${context.nodeName}`);
  }

  /** Calls a method of the container runtime. If the call fails, the promise rejects with a CriError. */
  call<M extends CriMethod>(method: M, request: CriRequest<M>): Promise<CriResponse<M>> {
    const { sim, emit } = this.#context;
    return this.#context.whileRunning(async () => {
      const service = imageMethods.includes(method) ? 'ImageService' : 'RuntimeService';
      const began = sim.now;
      const cause = emit('cri.called', { service, method, request: deepFreeze(request) });
      const call = { service, method } as const;
      try {
        const response = deepFreeze(await this.#send(method, request));
        this.#emitAsRuntime('cri.answered', { ...call, response, micros: sim.now - began }, { cause });
        return response;
      } catch (error) {
        if (!(error instanceof CriError)) throw error;
        this.#emitAsRuntime(
          'cri.answered',
          { ...call, error: String(error), micros: sim.now - began },
          { cause },
        );
        throw error;
      }
    });
  }

  /** Calls the runtime without adding the call to the trace. To add the call afterward, use `traceCall`. */
  poll<M extends CriMethod>(method: M, request: CriRequest<M>): Promise<CriResponse<M>> {
    return this.#context.whileRunning(() => this.#send(method, request));
  }

  #send<M extends CriMethod>(method: M, request: CriRequest<M>): Promise<CriResponse<M>> {
    if (this.refusal) throw this.refusal;
    return this.#context.options.runtime[method](request);
  }

  traceCall<M extends CriMethod>(method: M, request: CriRequest<M>, response: CriResponse<M>): void {
    const service = 'RuntimeService';
    this.#context.emit('cri.called', { service, method, request: deepFreeze(request) });
    this.#emitAsRuntime('cri.answered', { service, method, response: deepFreeze(response), micros: 0 });
  }
}
