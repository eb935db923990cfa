import type { Check } from '../../../../src/explain/exercise/checks.ts';
import type { Output } from '../../../../src/runtime/protocol.ts';
import type { StoreLog } from './store-log.ts';

/** The engine doesn't know this kind of view, since the small control plane is only a program in the book. */
export function storeLogIn(output: Output): StoreLog | undefined {
  const view: { kind: string } | undefined = output.kind === 'view' ? output.view : undefined;
  return view?.kind === 'store-log' ? (view as StoreLog) : undefined;
}

/** These runs have no trace. An exercise's scenario judges the store's writes, and its log carries the results. */
export const check: Check = (_events, outputs = []) =>
  outputs.flatMap((output) => storeLogIn(output) ?? []).at(-1)?.checks ?? [
    { passed: false, words: 'The program ended before its commands had run.' },
  ];
