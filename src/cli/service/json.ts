/** JSON that comes from a client, and could be anything. */
import { RequestError } from '../server/body.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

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
  if (isObject(value)) return value;
  throw new RequestError(400, "The request's body must be a JSON object.");
}

/** A client's value for the log: a short string, or nothing. */
export const forLog = (value: unknown): string | undefined =>
  typeof value === 'string' ? value.slice(0, 253) : undefined;
