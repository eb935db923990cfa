/** The authorizers, in the order in which they are asked. */
import { StatusError } from '../../api/status.ts';
import type { Authorizer } from '../../plugin-api/authorization/authorizer.ts';
import { host } from '../../sim/host.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { Node } from './node.ts';
import { RBAC } from './rbac.ts';
import { SystemMasters } from './system-masters.ts';

export const authorizers: readonly Authorizer[] = [SystemMasters, Node, RBAC];

/** Adds custom authorizers. Each replaces the built-in one of the same name, or runs just before RBAC. */
export function authorizersInOrder(custom: readonly Authorizer[], sim: Simulation): readonly Authorizer[] {
  if (custom.length === 0) return authorizers;
  const guarded = custom.map((authorizer) => guard(authorizer, sim));
  const replaced = authorizers.map((each) => guarded.find(({ name }) => name === each.name) ?? each);
  const more = guarded.filter((each) => !replaced.includes(each));
  return [...replaced.slice(0, -1), ...more, ...replaced.slice(-1)];
}

const decisions: readonly unknown[] = ['Allow', 'Deny', 'NoOpinion'];

/** Turns a custom authorizer's exception or invalid result into an internal error for the client. */
function guard(authorizer: Authorizer, sim: Simulation): Authorizer {
  const { name } = authorizer;
  return {
    ...authorizer,
    authorize(attributes, objects) {
      try {
        const verdict = sim.runReaderCode(name, () => authorizer.authorize(attributes, objects));
        if ('decision' in verdict && decisions.includes(verdict.decision)) return verdict;
        throw new TypeError(
          `authorize returned ${JSON.stringify(verdict)}: return { decision: 'Allow', 'Deny' or 'NoOpinion', reason: '…' }`,
        );
      } catch (error) {
        host.readerError(name, error);
        const what = error instanceof Error ? error.name : typeof error;
        throw new StatusError(500, 'InternalError', `Internal Server Error: ${name} threw ${what}`);
      }
    },
  };
}
