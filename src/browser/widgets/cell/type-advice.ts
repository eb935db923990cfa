/** Adds a suggested fix to common TypeScript errors. */
import type { EditorProblem } from '../editor/editor.ts';

/**
 * Matches errors about a Deployment's fields, which occur because a hook's object is typed as a Pod by
 * default.
 */
const DEPLOYMENT_FIELD_ERROR =
  /^Property '(?:template|replicas|selector|strategy|minReadySeconds|paused)' does not exist/;
/**
 * Matches an unknown field on a Pod or one of its parts. TypeScript prints the parts as long anonymous types,
 * both in a request and inside `patched`.
 */
const UNKNOWN_FIELD = /^Property '\w+' does not exist on type '(?:\{ readonly |\{ [^']{200}|[\w<]*Pod)/;
const LONG_TYPE = /(type '[^']{40})[^']{40,}'/gi;

/** Maps the resource names in a hook's rules to their kinds. */
const KINDS: Readonly<Record<string, string>> = {
  deployments: 'Deployment',
  replicasets: 'ReplicaSet',
  statefulsets: 'StatefulSet',
  daemonsets: 'DaemonSet',
  jobs: 'Job',
  cronjobs: 'CronJob',
  services: 'Service',
  ingresses: 'Ingress',
  networkpolicies: 'NetworkPolicy',
  configmaps: 'ConfigMap',
  secrets: 'Secret',
  persistentvolumeclaims: 'PersistentVolumeClaim',
  poddisruptionbudgets: 'PodDisruptionBudget',
};

/**
 * Matches the error for indexing an untyped object literal with a string. Captures the type of its values.
 */
const STRING_INDEX_ERROR = /type 'string' can't be used to index type '\{ [^:]+: (number|string|boolean);/;

/**
 * Matches the error for passing a read-only cluster object to a function that takes a mutable type. Captures
 * that type.
 */
const READONLY_ARGUMENT_ERROR =
  /(?:\{ readonly |Readonly).*?' is not assignable to (?:parameter of )?type '([A-Z]\w*)(?:\[\])?'|'\(\w+: ([A-Z]\w*)\b.*' is not assignable to .*\{ readonly /;

export function withTypeAdvice<ProblemType extends EditorProblem>(
  problem: ProblemType | undefined,
  program: string,
): ProblemType | undefined {
  if (!problem) return undefined;
  const message = adviceFor(problem.message, program) ?? problem.message.replace(LONG_TYPE, "$1…'");
  return message === problem.message ? problem : { ...problem, message };
}

function adviceFor(message: string, program: string): string | undefined {
  if (message.endsWith("is possibly 'undefined'."))
    return `${message} To read from it safely, write “?.” after it. To change it, check it with an if first.`;
  if (/'NodeInfo'.* type 'Node'/.test(message))
    return "A plugin’s node is a NodeInfo. Write that type in place of Node, and import it from '#engine'.";
  if (message.startsWith("Property 'room' does not exist on type 'NodeInfo'"))
    return 'Only the nodes of chapter 3’s compact cluster have “room”. Here, it’s node.allocatable.allowedPodNumber - node.pods.length.';
  const helper = READONLY_ARGUMENT_ERROR.exec(message);
  const wanted = helper?.[1] ?? helper?.[2];
  if (wanted && !/missing|kind'/.test(message) && !wanted.startsWith('Readonly')) {
    const type = wanted === 'Pod' ? 'ReadonlyPod' : `DeepReadonly<${wanted}>`;
    return `This ${wanted} is read-only. Write ${type} in place of ${wanted}, and import the type ${type.replace(/<.*/, '')} from '#engine'.`;
  }
  const valueType = STRING_INDEX_ERROR.exec(message)?.[1];
  if (valueType)
    return `To look up any string in this object, give it a type, as in const table: Record<string, ${valueType}> = { … }.`;
  const kind = intendedKind(message, program);
  if (!kind || program.includes('AdmissionRequest<')) return undefined;
  const names = new Set(program.match(/(?<=:\s*)(?:AdmissionRequest|(?:Mutating|Validating)Hook)\b(?!<)/g));
  if (names.size === 0) return undefined;
  const types = [...names].map((name) => `${name}<${kind}>`).join(' and ');
  return `A Pod has no field “${message.split("'")[1]}”. For ${kind === 'Ingress' ? 'an' : 'a'} ${kind}, write ${types}, and import the type ${kind} from '#engine'.`;
}

function intendedKind(message: string, program: string): string | undefined {
  const kind = KINDS[/\bresources:\s*\[\s*['"](\w+)/.exec(program)?.[1] ?? ''];
  if (DEPLOYMENT_FIELD_ERROR.test(message)) return kind ?? 'Deployment';
  return UNKNOWN_FIELD.test(message) ? kind : undefined;
}
