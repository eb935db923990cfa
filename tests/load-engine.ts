/**
 * Runs before each Vitest file, and registers a module hook that makes each trace event name the engine file
 * that emitted it. The bundler does this for pages, but in tests Node.js loads the engine directly (see
 * vitest.config.ts).
 */
import { registerHooks } from 'node:module';
import { withNamedEmitCalls } from '../src/build/bundles/emit-calls.ts';

const engine = new URL('../src/engine/', import.meta.url).href;

/**
 * Makes each `() => import('./file.ts')` cache its promise. A cluster calls hundreds of these functions, and
 * Node.js would resolve the path each time, even if the module is loaded.
 */
const withCachedImports = (code: string): string =>
  code.replace(/(?<=\(\) => )import\(('[^']+')\)/g, '(import.meta[$1] ??= $&)');

/** The global key that marks the hook as registered, because several test files share a worker. */
const HOOKS = Symbol.for('one-pod.engine-hooks');
(globalThis as { [HOOKS]?: unknown })[HOOKS] ??= registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    if (!url.startsWith(engine) || !url.endsWith('.ts')) return loaded;
    const { source = '' } = loaded;
    const code = typeof source === 'string' ? source : new TextDecoder().decode(source);
    return { ...loaded, source: withCachedImports(withNamedEmitCalls(url.slice(engine.length), code)) };
  },
});
