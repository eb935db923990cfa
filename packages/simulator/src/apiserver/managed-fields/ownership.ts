import type { DeepReadonly, KubeObject, ManagedFieldsEntry } from '../../api/object.ts';
import type { Write } from './tracking.ts';

export type ManagedFields = readonly DeepReadonly<ManagedFieldsEntry>[];

/** Computes the managedFields after a write. It's implemented by `afterWrite` in tracking.ts. */
export type AfterWrite = (live: ManagedFields | undefined, write: Write) => ManagedFields;

type State =
  { readonly known: ManagedFields } | { readonly before: Ownership | undefined; readonly write: Write };

/**
 * Tracks which manager, such as kubectl, owns each field of an object. It keeps a list of the writes, and
 * only computes managedFields from that list when they're needed.
 */
export class Ownership {
  #state: State;

  private constructor(state: State) {
    this.#state = state;
  }

  static known(entries: ManagedFields): Ownership {
    return new Ownership({ known: entries });
  }

  static after(before: Ownership | undefined, write: Write): Ownership {
    return new Ownership({ before, write });
  }

  /** Computes the managedFields by replaying the recorded writes, and caches the result. */
  entries(afterWrite: AfterWrite): ManagedFields {
    const pending: { readonly at: Ownership; readonly write: Write }[] = [];
    let entries: ManagedFields | undefined;
    for (let at: Ownership | undefined = this; at;) {
      const state: State = at.#state;
      if ('known' in state) {
        entries = state.known;
        break;
      }
      pending.push({ at, write: state.write });
      at = state.before;
    }
    for (const { at, write } of pending.reverse()) {
      entries = afterWrite(entries, write);
      at.#state = { known: entries };
    }
    return entries as ManagedFields;
  }
}

/** Removes the managedFields from an object and returns them. */
export function takeManagedFields({ metadata }: KubeObject): ManagedFields | undefined {
  const { managedFields } = metadata;
  delete metadata.managedFields;
  return managedFields;
}
