/**
 * In a build, `runtime/` is next to the folder of the site's scripts. The dev server serves it at the root.
 */
const PATH = import.meta.env.DEV ? '/runtime/' : '../runtime/';

/** The URL of the folder with the runtimes' assets, such as the engine and the parser. */
export const runtimeFolder: URL = new URL(PATH, import.meta.url);
