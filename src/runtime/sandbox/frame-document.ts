/**
 * The sandbox frame's Content-Security-Policy, which only allows inline scripts and blobs. Workers inherit
 * it, even from `data:` URLs.
 */
const POLICY = "default-src 'none'; script-src 'unsafe-inline' blob:; worker-src blob: data:";

/** The frame's HTML. The frame also inherits the page's policy, so that policy has the hash of this script. */
export function frameDocument(script: string): string {
  return `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>${inlineScript(script)}</script>`;
}

/** Escapes `</script` and `<!--`, which would break an inline script. */
export function inlineScript(script: string): string {
  return script.replace(/<(?=\/script|!--)/gi, '\\x3C');
}
