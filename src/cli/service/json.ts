/** Helpers for checking untrusted JSON from a client. */

import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import { RequestError } from '../server/body.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

export const isStringList = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string');

/** Throws a RequestError if the body isn't a JSON object. */
export function parseObject(body: string): JsonObject {
  let value: unknown;
  try {
    value = JSON.parse(body);
  } catch {
    throw new RequestError(400, "The request's body isn't JSON.");
  }
  if (isJsonObject(value)) return value;
  throw new RequestError(400, "The request's body must be a JSON object.");
}

/** Truncates a client's string for the log. Returns undefined for any other type. */
export const truncateForLog = (value: unknown): string | undefined =>
  typeof value === 'string' ? value.slice(0, 253) : undefined;
