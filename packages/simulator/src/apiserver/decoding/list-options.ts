/** Validates the query of a list or watch request. */

import { invalid } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';

/**
 * Throws a 422 if resourceVersionMatch or sendInitialEvents conflicts with the other options.
 * Source: apimachinery metainternalversion/validation.
 */
export function checkListOptions(query: Readonly<Record<string, string>>, watching: boolean): void {
  const { resourceVersion, resourceVersionMatch: match, sendInitialEvents: initial } = query;
  const errors = new ErrorList();
  const forbid = (field: string, why: string): void => errors.forbidden(field, why);
  const field = 'resourceVersionMatch';
  const isNotOlder = match === 'NotOlderThan';
  const forbidContinue = (): void => {
    if (query.continue) forbid(field, `${field} is forbidden when continue is provided`);
  };
  if (watching) {
    if (initial !== undefined && !isNotOlder)
      forbid(field, `sendInitialEvents requires setting ${field} to NotOlderThan`);
    if (match) {
      if (initial === undefined)
        forbid(field, `${field} is forbidden for watch unless sendInitialEvents is provided`);
      if (!isNotOlder) errors.notSupported(field, match, ['NotOlderThan']);
    }
    // A watch without a resourceVersion asks for initial events, which implies a resourceVersionMatch.
    if (match || (initial === undefined && (resourceVersion || '0') === '0')) forbidContinue();
  } else {
    if (match) {
      if (!resourceVersion) forbid(field, `${field} is forbidden unless resourceVersion is provided`);
      forbidContinue();
      if (match !== 'Exact' && !isNotOlder) errors.notSupported(field, match, ['Exact', 'NotOlderThan', '']);
      if (match === 'Exact' && resourceVersion === '0')
        forbid(field, `${field} "exact" is forbidden for resourceVersion "0"`);
    }
    if (initial !== undefined) forbid('sendInitialEvents', 'sendInitialEvents is forbidden for list');
  }
  if (errors.causes.length > 0)
    throw invalid({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', errors.causes);
}
