/** Calls the functions in the reader's files. */
import { host } from '#engine';
import { Mistake } from '../driver/bugs.ts';

/** The exports of each file that runs, by its name. */
export type ReaderFiles = Record<string, Record<string, unknown>>;

/**
 * A mistake in a whole function, such as a wrong result. It
 * has no stack, so the page finds the function by its name.
 */
export class FunctionMistake extends Mistake {
  functionName: string;

  constructor(name: string, message: string, hint: string) {
    super(message, hint);
    this.functionName = name;
    this.stack = '';
  }
}

export function callExport(files: ReaderFiles, file: string, name: string, ...values: unknown[]): unknown {
  const exported = files[file]?.[name];
  if (typeof exported !== 'function')
    throw new FunctionMistake(
      name,
      `${file} doesn't export a function called ${name}.`,
      'Check its name, and write export in front of it.',
    );
  // If the function never returns, the page can name it.
  host.entering(name);
  return exported(...values);
}

/** Throws if the function `name` has returned a promise. */
export function refusePromise(name: string, result: unknown): void {
  if (!(result instanceof Promise)) return;
  result.catch(() => {});
  throw new FunctionMistake(
    name,
    `This cluster doesn't wait for an async ${name}.`,
    'Remove async, and answer right away.',
  );
}

export function expectPod(call: string, pod: unknown): void {
  if (Object(pod).kind !== 'Pod')
    throw new Mistake(`${call} needs a Pod.`, 'Pass the whole Pod as its first argument.');
}
