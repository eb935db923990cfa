/** The error for a patch operation that can't be applied. The API server hides the reason and returns a generic 422. */
export class PatchError extends Error {
  override readonly name = 'PatchError';
}
