/**
 * Finds out whether a Content-Security-Policy blocks the sandbox. A server can add a stricter policy to the site's
 * own, and the frame inherits both. A blocked frame can't report anything, so the page tries the same things itself.
 */

/** An inline script that does nothing. The site's policy has its hash, so only another policy can block it. */
export const PROBE = '0';

const ANSWER_MS = 1_000;

interface Violation {
  /** The violated directive, such as `worker-src`. */
  directive: string;
  /** The whole policy, if the browser reports it. */
  policy?: string;
}

/** The directive that blocks the sandbox, such as `worker-src 'none'`, if there is one. */
export async function findBlockingDirective(needsDataWorker: boolean): Promise<string | undefined> {
  const violation = await findViolation(needsDataWorker);
  if (!violation) return undefined;
  const directives = (violation.policy ?? (await fetchPolicyHeader())).split(/\s*[;,]\s*/);
  // Follow CSP's fallback order: `script-src-elem` and `worker-src` fall back to `script-src`, and all to
  // `default-src`.
  const chain = [
    violation.directive,
    violation.directive.replace(/-(elem|attr)$/, ''),
    'script-src',
    'default-src',
  ];
  return (
    chain.map((name) => directives.find((one) => one.split(' ')[0] === name)).find(Boolean) ??
    violation.directive
  );
}

/** Tries scripts, workers and a fetch as the sandbox would, and returns the first violation of the policy. */
async function findViolation(needsDataWorker: boolean): Promise<Violation | undefined> {
  const url = URL.createObjectURL(new Blob([PROBE], { type: 'text/javascript' }));
  const scripts = [document.createElement('script'), document.createElement('script')] as const;
  const workers: Worker[] = [];
  const violation = await new Promise<Violation | undefined>((resolve) => {
    document.addEventListener(
      'securitypolicyviolation',
      ({ effectiveDirective, originalPolicy }) =>
        resolve({ directive: effectiveDirective, policy: originalPolicy }),
      { once: true },
    );
    setTimeout(() => resolve(undefined), ANSWER_MS);
    fetch(location.href, { method: 'HEAD' }).catch(() => {});
    scripts[0].textContent = PROBE;
    scripts[1].src = url;
    document.head.append(...scripts);
    // Some browsers refuse a worker without reporting a violation.
    const noWorker = () => resolve({ directive: 'worker-src' });
    try {
      for (const address of needsDataWorker ? [url, `data:text/javascript,${PROBE}`] : [url])
        workers.push(Object.assign(new Worker(address), { onerror: noWorker }));
    } catch {
      noWorker();
    }
  });
  for (const worker of workers) worker.terminate();
  for (const script of scripts) script.remove();
  URL.revokeObjectURL(url);
  return violation;
}

/** Fetches this page's Content-Security-Policy header. */
async function fetchPolicyHeader(): Promise<string> {
  const response = await fetch(location.href, { method: 'HEAD' }).catch(() => undefined);
  return response?.headers.get('content-security-policy') ?? '';
}
