/** Locates the values in the lesson's program that the etcd picture's controls change. */

import { lines } from '../../places/lines.ts';
import { stoppedBefore } from '../../places/lists.ts';
import { literal } from '../../places/literal.ts';
import { type Place, type Places, unmarked } from '../../places/place.ts';

const scope = { below: 'const answer', above: 'display(await answer)' };
const wait = literal('await cluster.sleep(', { ...scope, followedBy: "); await cluster.start('etcd-3')" });

/** The seconds until the program restarts etcd-3, or 0 for never. It has no control, but embeds may set it. */
const backAfter: Place = {
  find(text) {
    const seconds = /^([\d.]+)s$/.exec(`${wait.find(text)?.value}`)?.[1] ?? 0;
    const restart = (delay: unknown): Place =>
      lines(`await cluster.sleep('${Number(delay)}s');\nawait cluster.start('etcd-3');`, {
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
  backAfter: unmarked(backAfter),
};
