/** The ways in which the sandbox itself can fail, with a message for each. */

export type SandboxFailure =
  /** A file couldn't be fetched. `status` is missing if the server didn't answer. */
  | { reason: 'download'; path: string; status?: number | undefined }
  /** The server's Content-Security-Policy has a `directive` such as `worker-src 'none'`. */
  | { reason: 'policy'; directive: string }
  | { reason: 'worker-refused' }
  | { reason: 'timeout' }
  /** The code is someone else's, and the reader hasn't pressed Run. */
  | { reason: 'consent' }
  /** Another program flooded or hung the frame that both ran in. */
  | { reason: 'frame-replaced' }
  /** Any other error. `detail` is the browser's message. */
  | { reason: 'unexpected'; detail: string };

export function failureMessage(failure: SandboxFailure): string {
  switch (failure.reason) {
    case 'download':
      return failure.status
        ? `Couldn’t load a part of this page: the server answered with ${failure.status}. Try again later.`
        : 'Couldn’t load a part of this page. Check your connection and try again.';
    case 'policy':
      return `Programs can't run here. The server sends a Content-Security-Policy, and its \`${failure.directive}\` blocks them. Remove that header: each page has its own policy.`;
    case 'worker-refused':
      return 'Your browser refused to start the worker that programs run in. Try another browser.';
    case 'timeout':
      return 'The program couldn’t start in time. Your computer may be busy, so try again.';
    case 'consent':
      return 'This code doesn’t run until you press Run.';
    case 'frame-replaced':
      return 'Another program on this page got stuck, and this one stopped with it. Run it again.';
    case 'unexpected':
      return `Couldn’t start the program: ${failure.detail}`;
  }
}

export class SandboxError extends Error {
  readonly failure: SandboxFailure;

  constructor(failure: SandboxFailure) {
    super(failureMessage(failure));
    this.failure = failure;
  }
}

export function failureOf(thrown: unknown): SandboxFailure {
  return (thrown as Partial<SandboxError>).failure ?? { reason: 'unexpected', detail: String(thrown) };
}
