import type { Output } from '../../runtime/protocol.ts';
import type { StoreLog } from './store-log.ts';

/** The engine doesn't know this kind of view, since the compact control plane is only a program to it. */
export function storeLogIn(output: Output): StoreLog | undefined {
  const view: { kind: string } | undefined = output.kind === 'view' ? output.view : undefined;
  return view?.kind === 'store-log' ? (view as StoreLog) : undefined;
}

/** These runs have no trace. An exercise's scenario judges the store's writes, and its log carries the results. */
export const check = (_events: unknown, outputs: readonly Output[] = []): NonNullable<StoreLog['checks']> =>
  outputs.flatMap((output) => storeLogIn(output) ?? []).at(-1)?.checks ?? [
    { passed: false, words: 'The program ended before its commands had run.' },
  ];
