/**
 * Runs before each Vitest file. Node.js loads the engine itself (see vitest.config.ts), so a hook does what the bundler
 * does for a page: it has each event say which file emitted it.
 */
import { registerHooks } from 'node:module';
import { withNamedEmitCalls } from '../src/build/bundles/emit-calls.ts';

const engine = new URL('../src/engine/', import.meta.url).href;

/** Test files share a worker, which needs the hook only once. */
const HOOKS = Symbol.for('one-pod.engine-hooks');
(globalThis as { [HOOKS]?: unknown })[HOOKS] ??= registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    if (!url.startsWith(engine) || !url.endsWith('.ts')) return loaded;
    const { source = '' } = loaded;
    const code = typeof source === 'string' ? source : new TextDecoder().decode(source);
    return { ...loaded, source: withNamedEmitCalls(url.slice(engine.length), code) };
  },
});
