/** The query parameters that our API server acts on, or refuses with a message. */
const USED_PARAMETERS = /^(watch|(label|field)Selector|resourceVersion|dryRun|sendInitialEvents)$/;

/** Notes a request from the reader's code that Kubernetes would answer differently. */
export function noteOnRequest(method: string, path: string): string | undefined {
  const [pathname, query] = path.split('?');
  const ignored = [...new URLSearchParams(query).keys()].find((name) => !USED_PARAMETERS.test(name));
  if (ignored)
    return `Our API server ignores the parameter \`${ignored}\`. It uses \`watch\`, \`labelSelector\`, \`fieldSelector\` and \`resourceVersion\`.`;
  // This leaves out `PUT /pods/NAME`, which our own `api.update` sends.
  if (/^(POST \/pods|(GET|PATCH|DELETE) \/pods\/.|PUT \/pods\/.+\/status)/i.test(`${method} ${pathname}`))
    return `Kubernetes needs the Pod's namespace in this path, as in \`/namespaces/default${pathname}\`.`;
  return undefined;
}
