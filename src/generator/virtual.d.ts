declare module 'virtual:emit-calls' {
  /** Where the engine emits events (src/generator/bundles/emit-calls.ts). */
  const calls: import('../explain/emit-call.ts').EmitCall[];
  export default calls;
}

declare module 'virtual:headline' {
  /** The source code of the headline run's program. */
  export const text: string;
}

interface ImportMetaEnv {
  readonly PUBLIC_WEBCONTAINER_KEY?: string;
  readonly PUBLIC_WEBCONTAINERS?: string;
  readonly PUBLIC_DEFAULT_RUNTIME?: string;
}

/** The scripts of the built book, by their paths from its root; made by src/generator/bundles/from-file.ts. */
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
