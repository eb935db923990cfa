/** Adds what to write to a type error that TypeScript only describes. */
import type { Problem } from '../editor/editor.ts';

/** A hook's object is a Pod by default, and these fields are a Deployment's. */
const OF_DEPLOYMENT =
  /^Property '(?:template|replicas|selector|strategy|minReadySeconds|paused)' does not exist/;

export function withTypeAdvice(problem: Problem | undefined, program: string): Problem | undefined {
  if (!problem || !OF_DEPLOYMENT.test(problem.message) || !/:\s*AdmissionRequest\b(?!<)/.test(program))
    return problem;
  const hook = /:\s*((?:Mutating|Validating)Hook)\b(?!<)/.exec(program)?.[1];
  const types = `AdmissionRequest<Deployment>${hook ? ` and ${hook}<Deployment>` : ''}`;
  const message = `A Pod has no field “${problem.message.split("'")[1]}”. For a Deployment, write ${types}, and import Deployment from '#engine'.`;
  return { ...problem, message };
}
