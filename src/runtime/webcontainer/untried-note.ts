/** The book says so until `npm run smoke:webcontainer` has written its result into docs/runtimes.md. */
export const untriedNote: string = import.meta.env.WEBCONTAINERS_UNTRIED
  ? 'We haven’t tried this on the real service yet.'
  : '';
