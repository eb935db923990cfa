/** Explains why custom code returned NaN or Infinity, by calling it again and recording the values that it reads. */
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import type { AnyPlugin, ScorePlugin } from '../../plugin-api/scheduling/framework.ts';
import { isolatedPlugin } from './isolated-plugin.ts';
import { detectMisread, formatAccess } from './misread-amounts.ts';

/** Each value that the code read, by its expression, such as `node.labels['price']`. */
type Reads = Map<string, unknown>;

/** Stands for the value of a field that no such object has, as opposed to an optional field that isn't set. */
const NO_SUCH_FIELD = Symbol();
/** Matches a node's labels, and one of its taints. Both have optional keys, but aren't read through a Node. */
const OPTIONAL_ON_NODE = /\.labels[.[]|\.taints\[\d+\]\.(?:value|timeAdded)$/;

const SUSPECTS_MAX = 2;
/** Matches a read of a resource amount, such as `node.allocatable.cpu` or `state.podRequests['cpu']`. */
const AMOUNT =
  /^(state\.podRequests|node\.(?:allocatable|requested|nonZeroRequested))(\.scalar)?(?:\.(\w+)|\['(.+)'\])$/;
const MAP_ENTRY = /\.(?:labels|annotations|requests|limits|allocatable|capacity)[.[]|\.get\(/;
/** Matches optional fields that code such as `podRequests` or `JSON.stringify` probes, which don't cause a NaN. */
const ROUTINE_READ =
  /(?:Statuses|\.initContainers|\.overhead|spec\.(?:resources|unschedulable)|\.restartPolicy|\.toJSON)$/;

/** Calls a plugin's `score` again, and returns sentences about the likely cause of its NaN. */
export function explainScore(plugin: AnyPlugin, ...inputs: Parameters<ScorePlugin['score']>): string {
  let explanation = '';
  const score: ScorePlugin['score'] = (pod, node, state) => {
    explanation = explainNaN({ pod, node, state }, (copy) => plugin.score?.(copy.pod, copy.node, copy.state));
    return 0;
  };
  void isolatedPlugin({ name: plugin.name, score }).score?.(...inputs);
  return explanation;
}

/** Returns sentences about the likely cause of a NaN from `compute`, or an empty string. Backticks mark code. */
export function explainNaN<Inputs extends object>(
  inputs: Inputs,
  compute: (inputs: Inputs) => unknown,
): string {
  const reads: Reads = new Map();
  try {
    compute(recordReads(inputs, '', reads) as Inputs);
  } catch {
    // Some code can't handle a proxy, such as `structuredClone`. The reads so far still count.
  }
  return describeSuspects([...reads].filter(([path]) => !ROUTINE_READ.test(path)));
}

function describeSuspects(reads: readonly (readonly [path: string, value: unknown])[]): string {
  const missing = reads.flatMap(([path, value]) => (value === undefined ? path : []));
  const unknown = reads.flatMap(([path, value]) => (value === NO_SUCH_FIELD ? path : []));
  const [misread] = [...unknown, ...missing].flatMap((path) => {
    const [, amounts, within, property, key = property] = AMOUNT.exec(path) ?? [];
    return (amounts && key && detectMisread(amounts, key, within)) || [];
  });
  if (misread) return `\`${misread.read}\` is always undefined. Read \`(${misread.instead} ?? 0)\` instead.`;
  if (unknown.includes('node.room'))
    return "`node.room` only exists in chapter 3's compact cluster. Here, it's `node.allocatable.allowedPodNumber - node.pods.length`.";
  if (unknown.length > 0)
    return `\`${unknown.at(-1)}\` doesn't exist. Look up the field's name in the reference.`;
  const zeros = reads.flatMap(([path, value]) =>
    value === 0 && /allocatable|length$|podRequests/.test(path) ? path : [],
  );
  const texts = reads.filter(
    ([path, value]) => typeof value === 'string' && MAP_ENTRY.test(path) && Number.isNaN(Number(value)),
  );
  const suspects = [
    ...missing
      .slice(-SUSPECTS_MAX)
      .map((path) => `\`${path}\` is undefined, so give it a default: \`(… ?? 0)\`.`),
    ...zeros.slice(-1).map((path) => `\`${path}\` is 0, so check for that if you divide by it.`),
  ];
  // Code often reads text just to compare it, so only mention text if no value is missing.
  if (missing.length === 0)
    suspects.push(
      ...texts.slice(-1).map(([path, text]) => `\`${path}\` is "${text}", which isn't a number.`),
    );
  return suspects.join(' ');
}

function recordReads(value: unknown, path: string, reads: Reads, knownType?: GoType): unknown {
  if (typeof value !== 'object' || value === null) {
    reads.set(path, value);
    return value;
  }
  const kind: unknown = Reflect.get(value, 'kind');
  const type = knownType ?? (kind === 'Pod' || kind === 'Node' ? kindType('', kind) : undefined);
  // The target is a copy, because a proxy can't replace the fields of a frozen object.
  const target = Array.isArray(value) ? [...value] : Object.isFrozen(value) ? { ...value } : value;
  return new Proxy(target, {
    get(_, key) {
      const member: unknown = Reflect.get(target, key);
      if (value instanceof Map && key === 'get')
        return (name: string) => recordReads(value.get(name), `${path}.get('${name}')`, reads);
      if (typeof member === 'function') return Array.isArray(value) ? member : member.bind(value);
      if (typeof key !== 'string') return member;
      const [memberPath, memberType] = [path ? path + formatAccess(key) : key, typeOfMember(type, key)];
      if (key in target || memberType || isIndex(key) || OPTIONAL_ON_NODE.test(memberPath))
        return recordReads(member, memberPath, reads, memberType);
      reads.set(memberPath, NO_SUCH_FIELD);
      return undefined;
    },
  });
}

const isIndex = (key: string): boolean => /^\d+$/.test(key);

function typeOfMember(type: GoType | undefined, key: string): GoType | undefined {
  if (type?.kind === 'struct') return type.fields.get(key)?.type;
  if (type?.kind === 'map') return type.value;
  return type?.kind === 'list' && isIndex(key) ? type.item : undefined;
}
