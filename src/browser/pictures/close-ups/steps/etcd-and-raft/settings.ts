/** Where step 10's controls write their values. */
import { lines } from '../../places/lines.ts';
import { stoppedBefore } from '../../places/lists.ts';
import { matchInCode, type Place, type Places } from '../../places/place.ts';

const RESTART = String.raw`await cluster\.sleep\('([\d.]+)s'\);\s*await cluster\.start\('([\w-]+)'\);`;

/** After how many seconds the program restarts a member. With 0, it never does. */
const backAfter: Place = {
  find(text) {
    const [, seconds = 0, member = 'etcd-3'] = matchInCode(text, RESTART) ?? [];
    const restart = (delay: unknown): Place =>
      lines(`await cluster.sleep('${Number(delay)}s');\nawait cluster.start('${member}');`, {
        before: 'display(await answer)',
      });
    const found = restart(seconds).find(text);
    return (
      found && {
        value: Number(seconds),
        range: found.range,
        write: (value) =>
          restart(value)
            .find(found.write(false))
            ?.write(Number(value) > 0) ?? text,
      }
    );
  },
};

export const settings: Places = {
  stopped: stoppedBefore('const answer'),
  backAfter,
};
