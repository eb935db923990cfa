/** Validates a worker's answer about recorded plugin and hook calls, because a program can post anything. */
import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import { type CallAnswer, CHECKPOINTS_MAX } from '../protocol.ts';
import { hasFields, hasOptionalFields, isError } from '../run/received-message.ts';

/** Returns the valid parts of an answer, and drops the rest. */
export function validateCallAnswer(value: unknown): CallAnswer {
  const { list, details } = Object(value);
  return { ...(isList(list) && { list }), ...(isDetails(details) && { details }) };
}

const isArrayOf = (value: unknown, isItem: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(isItem);

const isList = (value: unknown): boolean =>
  isJsonObject(value) &&
  hasFields(value, 'number', 'day', 'days', 'omitted') &&
  hasOptionalFields(value, 'number', 'loggedDay') &&
  Number(value['days']) <= CHECKPOINTS_MAX &&
  isArrayOf(value['calls'], isCall);

const isCall = (value: unknown): boolean =>
  isJsonObject(value) &&
  hasFields(value, 'string', 'callee', 'method', 'object', 'input', 'result') &&
  hasFields(value, 'number', 'position');

const isDetails = (value: unknown): boolean =>
  isJsonObject(value) &&
  hasFields(value, 'number', 'omittedLogs') &&
  isArrayOf(value['logs'], (text) => typeof text === 'string') &&
  isTable(value['given']) &&
  (value['returned'] === undefined || isTable(value['returned'])) &&
  (value['error'] === undefined || isError(value['error']));

function isTable(table: unknown): boolean {
  const { root, objects } = Object(table);
  const isValue = (value: unknown): boolean =>
    typeof value === 'string' || (typeof value === 'number' && value in objects);
  const isField = (field: unknown): boolean =>
    Array.isArray(field) && typeof field[0] === 'string' && isValue(field[1]);
  const isObject = (object: unknown): boolean =>
    isJsonObject(object) &&
    hasFields(object, 'string', 'kind') &&
    hasFields(object, 'number', 'omitted') &&
    isArrayOf(object['fields'], isField);
  return isArrayOf(objects, isObject) && isValue(root);
}
