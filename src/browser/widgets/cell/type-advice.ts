/** Adds what to write to a type error that TypeScript only describes. */
import type { Problem } from '../editor/editor.ts';

/** A hook's object is a Pod by default, and these fields are a Deployment's. */
const OF_DEPLOYMENT =
  /^Property '(?:template|replicas|selector|strategy|minReadySeconds|paused)' does not exist/;
const UNKNOWN_FIELD = /^Property '\w+' does not exist on type '(?:\{ readonly |[\w<]*Pod)/;

/** By the names that they have in a hook's rules. */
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
};

/** A lookup table without a type only takes the keys that it was written with. */
const OF_LOOKUP = /type 'string' can't be used to index type '\{ [^:]+: (number|string|boolean);/;

export function withTypeAdvice<Found extends Problem>(
  problem: Found | undefined,
  program: string,
): Found | undefined {
  if (problem?.message.endsWith("is possibly 'undefined'."))
    return { ...problem, message: `${problem.message} To read from it safely, write ?. after it.` };
  const valueType = problem && OF_LOOKUP.exec(problem.message)?.[1];
  if (problem && valueType)
    return {
      ...problem,
      message: `To look up any string in this object, give it a type, as in const table: Record<string, ${valueType}> = { … }.`,
    };
  const kind = problem && intendedKind(problem.message, program);
  if (!problem || !kind || program.includes('AdmissionRequest<')) return problem;
  const names = new Set(program.match(/(?<=:\s*)(?:AdmissionRequest|(?:Mutating|Validating)Hook)\b(?!<)/g));
  if (names.size === 0) return problem;
  const types = [...names].map((name) => `${name}<${kind}>`).join(' and ');
  const message = `A Pod has no field “${problem.message.split("'")[1]}”. For ${kind === 'Ingress' ? 'an' : 'a'} ${kind}, write ${types}, and import the type ${kind} from '#engine'.`;
  return { ...problem, message };
}

function intendedKind(message: string, program: string): string | undefined {
  const kind = KINDS[/\bresources:\s*\[\s*['"](\w+)/.exec(program)?.[1] ?? ''];
  if (OF_DEPLOYMENT.test(message)) return kind ?? 'Deployment';
  return UNKNOWN_FIELD.test(message) ? kind : undefined;
}
