/**
 * A progress message from a build to its parent process. Paths are relative to the book's root:
 * `3-handoff/score/index.html`.
 */
export type BuildMessage =
  /**
   * `rendering` means that fonts, scripts and runtimes are written. Pages and their style sheets come next.
   */
  { readonly type: 'rendering' } | { readonly type: 'ready'; readonly file: string };
