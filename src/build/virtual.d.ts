declare module 'virtual:emit-calls' {
  /** Where the engine emits events (src/build/bundles/emit-calls.ts). */
  const calls: import('../explain/emit-call.ts').EmitCall[];
  export default calls;
}

declare module 'virtual:headline' {
  /** The source code of the headline run's program. */
  export const text: string;
  /** The positions of the type annotations in `text` (see src/runtime/link/types-in-text.ts). */
  export const types: string | undefined;
}

/** Types for Sucrase's internal parser. The package ships them in a different folder from the code. */
declare module 'sucrase/dist/parser/index.js' {
  export * from 'sucrase/dist/types/parser/index';
}
declare module 'sucrase/dist/parser/tokenizer/index.js' {
  export * from 'sucrase/dist/types/parser/tokenizer/index';
}
declare module 'sucrase/dist/parser/traverser/base.js' {
  export * from 'sucrase/dist/types/parser/traverser/base';
}
declare module 'sucrase/dist/parser/tokenizer/types.js' {
  export * from 'sucrase/dist/types/parser/tokenizer/types';
}

interface ImportMetaEnv {
  readonly PUBLIC_WEBCONTAINER_KEY?: string;
  readonly PUBLIC_WEBCONTAINERS?: string;
  readonly PUBLIC_DEFAULT_RUNTIME?: string;
}

/** The scripts of the built book, by their paths from its root; made by src/build/bundles/from-file.ts. */
declare module 'virtual:book-scripts' {
  export const scripts: Readonly<Record<string, () => Promise<unknown>>>;
}

/**
 * A fallback type for Astro components, for the native TypeScript compiler. `astro check` uses their real
 * props.
 */
declare module '*.astro' {
  const component: (props: Record<string, unknown>) => unknown;
  export default component;
}
