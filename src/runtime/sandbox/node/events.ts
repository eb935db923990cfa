/** The sandbox's `node:events`. */
import { EventEmitter as Emitter } from 'eventemitter3';

export class EventEmitter extends Emitter {
  /** As in Node.js, an error without a listener is thrown. */
  override emit(name: string | symbol, ...values: unknown[]): boolean {
    if (name === 'error' && this.listenerCount(name) === 0) throw values[0];
    return super.emit(name, ...values);
  }
}

export function once(emitter: EventEmitter, name: string): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    emitter.once(name, (...values) => {
      emitter.off('error', reject);
      resolve(values);
    });
    if (name !== 'error') emitter.once('error', reject);
  });
}

/** Emits after the caller has had time to add listeners. A listener's error is uncaught. */
export function emitLater(emitter: EventEmitter, name: string, ...values: unknown[]): void {
  void Promise.resolve().then(() => emitter.emit(name, ...values));
}
