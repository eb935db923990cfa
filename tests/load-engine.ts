/**
 * Runs before each Vitest file, and registers a module hook that makes each trace event name the engine file
 * that emitted it. The bundler does this for pages, but in tests Node.js loads the engine directly (see
 * vitest.config.ts).
 */
import { registerHooks } from 'node:module';
import { withNamedEmitCalls } from '../src/generator/bundles/emit-calls.ts';

const engine = new URL('../packages/simulator/src/', import.meta.url).href;

/** The global key that marks the hook as registered, because several test files share a worker. */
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
