/** What a build tells the process that started it. Paths are from the book's root: `3-handoff/score/index.html`. */
export type BuildMessage =
  /** Fonts, scripts and runtimes are there. The pages and their style sheets come next. */
  { readonly type: 'rendering' } | { readonly type: 'ready'; readonly file: string };
