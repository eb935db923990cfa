/** Notes and gaps for the requests that the reader's code and commands send. */
import type { KubeObject } from '../../objects.ts';
import type { Store } from '../../store.ts';
import type { Journal } from '../journal.ts';

/** The query parameters that our API server acts on, or refuses with a message. */
const USED_PARAMETERS = /^(watch|(label|field)Selector|resourceVersion|dryRun|sendInitialEvents)$/;

/** Matches the refusals that come from what we leave out, as opposed to those that Kubernetes has, too. */
const UNSUPPORTED =
  /control plane doesn't support|only has the namespace|have a resource type|no matches for kind|(activeDeadlineSeconds|schedulingGates|resources).*may only change images/s;

/** Records a refused request or command as a gap, if `message` says that we don't support it. */
export function recordUnsupported(
  field: string,
  file: string | undefined,
  message: string,
  journal: Journal,
): void {
  const command = journal.terminal.typed.length - 1;
  if (UNSUPPORTED.test(`${field} ${message}`))
    journal.addGap({ field, file, unsupported: { command, message } });
}

/** Records a request from run.ts that we accept, and that Kubernetes may treat differently. */
export function recordUnusualRequest(
  field: string,
  body: unknown,
  note: string | undefined,
  journal: Journal,
): void {
  const message = Array.isArray(body) ? 'no JSON patches' : note;
  const unsupported = { command: journal.terminal.typed.length - 1, message: message ?? '' };
  // An option that we ignore may make no difference.
  if (message)
    journal.addGap({ field, file: 'run.ts', ...(!message.includes(' ignores ') && { unsupported }) });
}

/** Notes a request from the reader's code that Kubernetes would answer differently. */
export function noteOnRequest(method: string, path: string): string | undefined {
  const [placeholder] = /\$\{.*?\}/.exec(path) ?? [];
  if (placeholder)
    return `JavaScript only fills in \`${placeholder}\` between backticks, so check the quotes around it.`;
  const [pathname, query] = path.split('?');
  const ignored = [...new URLSearchParams(query).keys()].find((name) => !USED_PARAMETERS.test(name));
  if (ignored)
    return `Our API server ignores the parameter \`${ignored}\`. It uses \`watch\`, \`labelSelector\`, \`fieldSelector\` and \`resourceVersion\`.`;
  // This leaves out `PUT /pods/NAME`, which our own `api.update` sends.
  if (/^(POST \/pods|(GET|PATCH|DELETE) \/pods\/.|PUT \/pods\/.+\/status)/i.test(`${method} ${pathname}`))
    return `Kubernetes needs the Pod's namespace in this path, as in \`/namespaces/default${pathname}\`.`;
  return undefined;
}

/** Notes a selector that no Pod has matched during the whole run, unless it names a node, even a deleted one. */
export function noteOnSelector(path: string, store: Store): string | undefined {
  const [pathname = '', query] = path.split('?');
  const objects: KubeObject[] = [];
  store.watch(0, ({ after }) => after && objects.push(after))();
  const pods = objects.filter(({ kind }) => kind === 'Pod');
  const nodes = objects.flatMap(({ kind, metadata }) => (kind === 'Node' ? metadata.name : []));
  if (!pathname.endsWith('/pods') || pods.length === 0) return undefined;
  for (const [parameter, selector] of new URLSearchParams(query)) {
    if (!/^(field|label)Selector$/.test(parameter)) continue;
    for (const [term, key = '', value] of selector.matchAll(/([\w./-]+)==?([^,]*)/g)) {
      const keys = parameter === 'labelSelector' ? ['metadata', 'labels', key] : key.split('.');
      const read = (pod: KubeObject) =>
        keys.reduce<unknown>((parent, each) => Object(parent)[each], pod) ?? '';
      const isNode = keys.join('.') === 'spec.nodeName' && nodes.includes(value ?? '');
      if (!isNode && !pods.some((pod) => read(pod) === value))
        return `Kubernetes accepts \`${parameter}=${term}\`, but no Pod here matches it.`;
    }
  }
  return undefined;
}
