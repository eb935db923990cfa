/** Recognizes the error of a program that changes one of the cluster's objects, and says what to do instead. */
import type { CellError } from '../protocol.ts';

/** What V8, SpiderMonkey and JavaScriptCore say when a program changes a frozen object. */
const FROZEN = /read.?only|not extensible|non-(?:writable|configurable)|(?:Cannot|Unable to) delete property/;

export const isFrozenWrite = ({ name, message }: CellError): boolean =>
  name === 'TypeError' && FROZEN.test(message);

export const FROZEN_HINT =
  'The cluster’s objects are read-only. Change a copy, such as `[...list]` or `structuredClone(pod)`.';
