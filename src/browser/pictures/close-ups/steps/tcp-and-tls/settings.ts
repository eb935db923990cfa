/** Where step 3's controls write their values. */
import { lines } from '../../places/lines.ts';
import { runFlags } from '../../places/lists.ts';
import { literal } from '../../places/literal.ts';
import type { Place, Places } from '../../places/place.ts';

const proxy = lines(
  `// An impostor takes over the API server's address.
await cluster.proxy({
  certificate: '',
  onRequest: ({ method, path }) =>
    display('The impostor reads', method, path),
});`,
  { after: 'new Cluster();' },
);
const certificate = literal('certificate: ');

/** If the reader has edited the impostor, its lines become comments instead of being deleted. */
const commentedOut = (text: string): string =>
  text.replace(/^await cluster\.proxy\(\{(?:.*|[\s\S]*?\n)\}\);/m, (call) => call.replace(/^/gm, '// '));

/** The impostor's certificate. With '', the program has no impostor. */
const impostor: Place = {
  find(text) {
    const shown = certificate.find(text);
    const found = shown ?? certificate.find(proxy.find(text)?.write(true) ?? '');
    return (
      found && {
        value: found.value,
        range: shown?.range,
        write(value) {
          if (value !== '') return found.write(value);
          const unedited = proxy.find(found.write(''));
          return unedited?.value ? unedited.write(false) : commentedOut(text);
        },
      }
    );
  },
};

export const settings: Places = {
  impostor,
  flags: runFlags,
};
