/** Where step 3's controls write their values. */
import { searchCode } from '../../../../../explain/code/search-code.ts';
import { lines } from '../../places/lines.ts';
import { runFlags } from '../../places/lists.ts';
import { property } from '../../places/literal.ts';
import { type Place, type Places, replaceRange, uniqueMatch, unmarked } from '../../places/place.ts';

const proxy = lines(
  `// An impostor takes over the API server's address.
await cluster.proxy({
  certificate: '',
  onRequest: ({ method, path }) =>
    display('The impostor reads', method, path),
});`,
  { after: 'new Cluster();' },
);
const certificate = property('cluster.proxy({', 'certificate');

/** Comments out the `cluster.proxy` call, which turns the impostor off without losing the reader's edits. */
function commentOutProxy(text: string): string {
  const code = searchCode(text);
  const call = uniqueMatch(code.text, code.matches('cluster.proxy({'));
  if (!call) return text;
  const range = code.rangeOf(...code.statementAround(call.first));
  const lineBreak = /^(?:\r?\n|$)/.test(text.slice(range[1])) ? '' : '\n';
  return replaceRange(text, range, text.slice(...range).replace(/^/gm, '// ') + lineBreak);
}

/** The setting for the certificate of a proxy that poses as the API server. '' removes the proxy. */
const impostor: Place = {
  find(text) {
    const existing = certificate.find(text);
    const setting = existing ?? certificate.find(proxy.find(text)?.write(true) ?? '');
    return (
      setting && {
        value: setting.value,
        range: existing?.range,
        write(value) {
          if (value !== '') return setting.write(value);
          const unedited = proxy.find(setting.write(''));
          return unedited?.value ? unedited.write(false) : commentOutProxy(text);
        },
      }
    );
  },
};

export const settings: Places = {
  impostor,
  flags: unmarked(runFlags),
};
