/**
 * A progress message from a build to its parent process. Paths are relative to the book's root:
 * `3-handoff/score/index.html`.
 */
export type BuildMessage =
  /** `rendering` means that fonts, scripts, runtimes and the editor are written. Pages and styles come next. */
  { readonly type: 'rendering' } | { readonly type: 'ready'; readonly file: string };
