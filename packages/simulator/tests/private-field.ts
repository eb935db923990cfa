/**
 * Reads `#private` fields through Node's inspector, so that tests can check a component's internal state
 * without test-only methods.
 */
import { Session } from 'node:inspector';

const session = new Session();
session.connect();

interface PrivateProperty {
  readonly name: string;
  readonly value?: { readonly objectId?: string; readonly value?: unknown };
}

const objectGroup = 'examined';
const exchange = globalThis as { examined?: unknown };

/** Returns the value of an object's private field, such as `#sim`. Throws if there's no such field. */
export function privateField<T>(object: object, name: `#${string}`): T {
  exchange.examined = object;
  try {
    return examine<T>(object, name);
  } finally {
    exchange.examined = undefined;
    // Release the inspector's references, so that the object can be garbage-collected.
    post('Runtime.releaseObjectGroup', { objectGroup });
  }
}

function examine<T>(object: object, name: string): T {
  const objectId = post<{ result: { objectId: string } }>('Runtime.evaluate', {
    expression: 'globalThis.examined',
    objectGroup,
  }).result.objectId;
  const { privateProperties = [] } = post<{ privateProperties?: PrivateProperty[] }>(
    'Runtime.getProperties',
    { objectId, ownProperties: true },
  );
  const field = privateProperties.find((property) => property.name === name)?.value;
  if (!field) throw new Error(`there is no ${name} in ${object.constructor.name}`);
  if (field.objectId === undefined) return field.value as T;
  post('Runtime.callFunctionOn', {
    objectId: field.objectId,
    functionDeclaration: 'function () { globalThis.examined = this; }',
  });
  return exchange.examined as T;
}

/** Sends an inspector command and returns its result. A session on the same thread responds synchronously. */
function post<T>(method: string, parameters: object): T {
  let answer: { error: Error | null; result: T } | undefined;
  session.post(method, parameters, (error: Error | null, result: unknown) => {
    answer = { error, result: result as T };
  });
  if (!answer || answer.error) throw new Error(`${method}: ${answer?.error?.message ?? 'no answer'}`);
  return answer.result;
}
