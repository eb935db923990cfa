/** Locates the values in the lesson's program that the etcd picture's controls change. */

import { lines } from '../../places/lines.ts';
import { stoppedBefore } from '../../places/lists.ts';
import { literal } from '../../places/literal.ts';
import { formatLiteral } from '../../places/literal-text.ts';
import type { Place, Places } from '../../places/place.ts';

const scope = { below: 'const answer', above: 'display(await answer)' };
const wait = literal('await cluster.sleep(', { ...scope, followedBy: '); await cluster.start(' });
const started = literal('await cluster.start(', scope);

/** The setting for the seconds until the program restarts an etcd member. 0 means never. */
const backAfter: Place = {
  find(text) {
    const seconds = /^([\d.]+)s$/.exec(`${wait.find(text)?.value}`)?.[1] ?? 0;
    const member = formatLiteral(started.find(text)?.value ?? 'etcd-3');
    const restart = (delay: unknown): Place =>
      lines(`await cluster.sleep('${Number(delay)}s');\nawait cluster.start(${member});`, {
        ...scope,
        before: scope.above,
      });
    const match = restart(seconds).find(text);
    return (
      match && {
        value: Number(seconds),
        range: match.range,
        write: (value) =>
          restart(value)
            .find(match.write(false))
            ?.write(Number(value) > 0) ?? text,
      }
    );
  },
};

export const settings: Places = {
  stopped: stoppedBefore('const answer'),
  backAfter,
};
