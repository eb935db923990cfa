/**
 * Parts of the engine that few runs need, for functions that can't wait for them. `const rare = onDemand(() =>
 * import('./rare.ts'))` makes a function that gives the part, or throws NotLoaded while it isn't there. `complete` loads
 * what is missing and begins again, so what it calls must come to the same result when it's called twice.
 */
export class NotLoaded extends Error {
  override readonly name = 'NotLoaded';
  readonly load: () => Promise<void>;

  constructor(load: () => Promise<void>) {
    super('A part of the engine is used outside of `complete`, which would load it.');
    this.load = load;
  }
}

export interface OnDemand<T> {
  (): T;
  /** For a module that has the part from the beginning, and calls what needs it without `complete`. */
  provide(part: T): void;
}

export function onDemand<T>(importPart: () => Promise<T>): OnDemand<T> {
  let loaded: { readonly part: T } | undefined;
  const provide = (part: T): void => {
    loaded = { part };
  };
  const get = (): T => {
    if (loaded) return loaded.part;
    throw new NotLoaded(async () => provide(await importPart()));
  };
  return Object.assign(get, { provide });
}

/** What `work` returns, once every part that it needs is there. It's only a promise if a part has to load. */
export function complete<T>(
  work: () => T,
  load: (importPart: () => Promise<void>) => Promise<void> = (importPart) => importPart(),
): T | Promise<T> {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof NotLoaded)) throw error;
    return load(error.load).then(() => complete(work, load));
  }
}
