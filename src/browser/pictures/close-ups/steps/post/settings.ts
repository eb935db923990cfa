/** Where step 4's controls write their values. */
import { lines } from '../../places/lines.ts';
import { literal } from '../../places/literal.ts';
import type { Places } from '../../places/place.ts';

export const settings: Places = {
  emptyCache: lines("  KUBECACHEDIR: '/tmp/empty-cache',", { after: 'const env = {' }),
  first: literal('await kubectl(', { above: 'await kubectl(' }),
  second: literal('await kubectl(', { below: 'await kubectl(' }),
};
