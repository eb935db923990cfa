/** Why a container was not started: `reason` and `message` become the container's `state.waiting`. */
export class StartError extends Error {
  override readonly name = 'StartError';
  readonly reason: string;
  /** The time when the kubelet may try to start the container again. Undefined if there's no back-off. */
  readonly until: number | undefined;

  constructor(reason: string, message: string, until?: number) {
    super(message);
    this.reason = reason;
    this.until = until;
  }
}
