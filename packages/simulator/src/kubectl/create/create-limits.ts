/**
 * `kubectl create quota`, `poddisruptionbudget` and `priorityclass`.
 * Source: k8s.io/kubectl/pkg/cmd/create/create_{quota,pdb,priorityclass}.go.
 */

import { omitEmpty } from '../cmd/records.ts';
import { parseResourceList } from '../cmd/set.ts';
import { toLabelSelector } from '../command-line/selector-flags.ts';
import { CommandError } from '../errors/errors.ts';
import type { ObjectGenerator } from './generator.ts';

export const quota: ObjectGenerator = {
  flags: { hard: { kind: 'string' }, scopes: { kind: 'string' } },
  failure: 'failed to create quota: ',
  build({ flags }) {
    const hard = parseResourceList(flags.get('hard'));
    const scopes = flags.get('scopes') ? flags.get('scopes').split(',') : undefined;
    if (scopes?.includes('')) throw new CommandError('invalid resource quota scope ""');
    return { spec: { ...(hard && { hard }), ...(scopes && { scopes }) } };
  },
};

/** Parses an IntOrString. Text that isn't a 32-bit integer, such as `50%`, stays a string. */
const amount = (text: string): string | number => (Number(text) <= 0x7fffffff ? Number(text) : text);

export const podDisruptionBudget: ObjectGenerator = {
  flags: {
    'max-unavailable': { kind: 'string' },
    'min-available': { kind: 'string' },
    selector: { kind: 'string' },
  },
  failure: 'failed to create poddisruptionbudgets: ',
  build({ flags }) {
    const selector = flags.get('selector');
    const [most, least] = [flags.get('max-unavailable'), flags.get('min-available')];
    if (!selector) throw new CommandError('a selector must be specified');
    if (!most && !least) throw new CommandError('one of min-available or max-unavailable must be specified');
    if (most && least) throw new CommandError('min-available and max-unavailable cannot be both specified');
    if (!/^\d+%?$/.test(most || least))
      throw new CommandError(`invalid format specified for ${least ? 'min-available' : 'max-unavailable'}`);
    const budget = least ? { minAvailable: amount(least) } : { maxUnavailable: amount(most) };
    return { spec: { ...budget, selector: toLabelSelector(selector) } };
  },
};

export const priorityClass: ObjectGenerator = {
  flags: {
    description: { kind: 'string' },
    'global-default': { kind: 'bool' },
    'preemption-policy': { kind: 'string', initial: 'PreemptLowerPriority' },
    value: { kind: 'int', initial: '0' },
  },
  failure: 'failed to create priorityclass: ',
  build: ({ flags }) => ({
    value: flags.int('value'),
    ...omitEmpty({ globalDefault: flags.on('global-default'), description: flags.get('description') }),
    preemptionPolicy: flags.get('preemption-policy'),
  }),
};
