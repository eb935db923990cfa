/**
 * Validates each message from the worker or process that runs a program, because a hostile program can post
 * anything.
 */

import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import type { TraceEvent, UntracedWrite } from '#engine';
import type { CellError, Output, RunMessage } from '../protocol.ts';

/**
 * Returns the message if it's valid, or else undefined. A view's contents are only checked when it's drawn.
 */
export function validateRunMessage(value: unknown): RunMessage | undefined {
  if (!isJsonObject(value)) return undefined;
  if (value['type'] === 'output')
    return isOutput(value['output']) ? { type: 'output', output: value['output'] } : undefined;
  if (value['type'] === 'checkpoint') return { type: 'checkpoint' };
  return hasFieldsOfItsType(value) ? (value as unknown as RunMessage) : undefined;
}

function hasFieldsOfItsType(message: JsonRecord): boolean {
  const { answer, result, progress, names } = message;
  switch (message['type']) {
    case 'trace':
      return (
        isEvents(message['events']) &&
        hasOptionalFields(message, 'number', 'kept', 'clusters') &&
        maybeWrites(message['untraced'])
      );
    case 'answer':
      return (
        hasFields(message, 'number', 'id') &&
        isJsonObject(answer) &&
        isEvents(answer['events']) &&
        maybeWrites(answer['untraced'])
      );
    case 'entering':
      return hasFields(message, 'string', 'name');
    case 'clock':
      return hasFields(message, 'number', 'now', 'events');
    case 'ended':
      return hasFields(message, 'number', 'exitCode');
    case 'command-result':
      return (
        hasFields(message, 'number', 'id') &&
        isJsonObject(result) &&
        hasFields(result, 'string', 'stdout', 'stderr') &&
        hasFields(result, 'number', 'exitCode') &&
        hasOptionalFields(result, 'number', 'startedAt', 'endedAt', 'interruptedAfter', 'step') &&
        hasOptionalFields(result, 'string', 'stdin') &&
        (result['login'] === undefined ||
          (isJsonObject(result['login']) && hasFields(result['login'], 'string', 'host', 'sign'))) &&
        (result['earlier'] === undefined || isCommands(result['earlier'])) &&
        (result['saved'] === undefined ||
          (isJsonObject(result['saved']) &&
            isTexts(result['saved']['env']) &&
            isTexts(result['saved']['files'])))
      );
    case 'command-progress':
      return (
        hasFields(message, 'number', 'id') &&
        isJsonObject(progress) &&
        hasFields(progress, 'number', 'now') &&
        hasFields(progress, 'string', 'stdout', 'stderr') &&
        typeof progress['streams'] === 'boolean' &&
        (progress['opens'] === undefined ||
          (isJsonObject(progress['opens']) && hasFields(progress['opens'], 'string', 'name', 'text')))
      );
    case 'completions':
      return hasFields(message, 'number', 'id') && isCompletions(message['completions']);
    case 'swapped':
      return Array.isArray(names) && names.every((name) => typeof name === 'string');
    default:
      return false;
  }
}

function isCompletions(value: unknown): boolean {
  return (
    isJsonObject(value) &&
    hasFields(value, 'number', 'from') &&
    Array.isArray(value['candidates']) &&
    value['candidates'].every(
      (candidate) =>
        isJsonObject(candidate) &&
        hasFields(candidate, 'string', 'text') &&
        hasOptionalFields(candidate, 'string', 'note'),
    )
  );
}

const isTexts = (value: unknown): boolean =>
  isJsonObject(value) && Object.values(value).every((text) => typeof text === 'string');

function isOutput(value: unknown): value is Output {
  if (!isJsonObject(value)) return false;
  // Only the page sets `failure`, so that a program can't pass its own error off as the sandbox's.
  if (value['kind'] === 'error') return isError(value['error']) && value['error'].failure === undefined;
  if (!hasFields(value, 'string', 'text')) return false;
  return value['kind'] === 'log'
    ? hasFields(value, 'string', 'level') && (value['call'] === undefined || isLoggingCall(value['call']))
    : value['kind'] === 'view' && isJsonObject(value['view']);
}

const isLoggingCall = (value: unknown): boolean =>
  isJsonObject(value) &&
  hasFields(value, 'string', 'callee', 'method', 'object', 'input') &&
  hasFields(value, 'number', 'day') &&
  hasOptionalFields(value, 'number', 'index');

export function isError(value: unknown): value is CellError {
  return (
    isJsonObject(value) &&
    hasFields(value, 'string', 'name', 'message') &&
    hasOptionalFields(value, 'string', 'kind', 'file', 'hint', 'expected', 'readerCode') &&
    hasOptionalFields(value, 'number', 'line', 'column', 'longerMs') &&
    (value['chain'] === undefined || isEvents(value['chain']))
  );
}

const isEvents = (value: unknown): value is TraceEvent[] => Array.isArray(value) && value.every(isEvent);

const maybeWrites = (value: unknown): boolean =>
  value === undefined || (Array.isArray(value) && value.every(isWrite));

function isWrite(value: unknown): value is UntracedWrite {
  if (!isJsonObject(value) || !hasFields(value, 'number', 'after')) return false;
  const { kv } = value;
  return (
    isJsonObject(kv) &&
    hasFields(kv, 'string', 'key') &&
    hasFields(kv, 'number', 'createRevision', 'modRevision', 'version') &&
    isJsonObject(kv['value'])
  );
}

function isEvent(value: unknown): value is TraceEvent {
  return (
    isJsonObject(value) &&
    hasFields(value, 'number', 'id', 'at', 'step') &&
    hasFields(value, 'string', 'actor', 'kind', 'basis', 'source') &&
    isJsonObject(value['data'])
  );
}

type JsonRecord = Record<string, unknown>;

/** Whether each of these fields exists and has that type. */
export function hasFields(
  value: JsonRecord,
  type: 'string' | 'number',
  ...names: readonly string[]
): boolean {
  return names.every((name) => typeof value[name] === type);
}

/** Whether each of these fields is missing or has that type. */
export function hasOptionalFields(
  value: JsonRecord,
  type: 'string' | 'number',
  ...names: readonly string[]
): boolean {
  return names.every((name) => value[name] === undefined || hasFields(value, type, name));
}

const isCommands = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.every(
    (each: unknown) =>
      isJsonObject(each) &&
      (each['kind'] === 'kubectl' || each['kind'] === 'sleep') &&
      hasFields(each, 'string', 'line') &&
      hasFields(each, 'number', 'startedAt', 'endedAt', 'exitCode') &&
      hasOptionalFields(each, 'string', 'stdin'),
  );
