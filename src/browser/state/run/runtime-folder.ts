/** The hash of the runtime that this page was built with. Pages from the dev server have none. */
export const runtimeHash: string | undefined =
  globalThis.document?.querySelector<HTMLMetaElement>('meta[name="runtime"]')?.content;

/** In a build, `runtime/` is next to the folder of the site's scripts. The dev server serves it at the root. */
const PATH = import.meta.env.DEV ? '/runtime/' : `../runtime/${runtimeHash}/`;

/** The URL of the folder with the runtimes' assets, such as the engine and the parser. */
export const runtimeFolder: URL = new URL(PATH, import.meta.url);
