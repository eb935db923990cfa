/** Notes a change that the reader's code made to its copy of a Pod, and never sent to the API server. */
import type { Pod } from '../../cluster/objects.ts';
import type { Entry } from '../../driver/entries.ts';
import type { KubeObject } from '../../objects.ts';
import { diffFields } from '../field-changes.ts';

export class OwnCopies {
  /** The copies that the reader's files got during this command, each with its JSON at that time. */
  #copies: { file: string; pod: Pod; json: string }[] = [];

  add(file: string, pod: Pod): void {
    if (pod.kind === 'Pod') this.#copies.push({ file, pod, json: JSON.stringify(pod) });
  }

  /** Call this when a whole Pod is sent, because its changes then reach the API server. */
  forget(name: string): void {
    this.#copies = this.#copies.filter(({ pod }) => pod.metadata?.name !== name);
  }

  /** Returns the note for a finished command, and forgets its copies. */
  takeNote(entries: Entry[], stored: KubeObject[]): string | undefined {
    const written = entries.flatMap((entry) => (entry.kind === 'write' && entry.after) || []);
    for (const { file, pod, json } of this.#copies.splice(0)) {
      const changed = tryToStringify(pod) ?? json;
      if (changed === json) continue;
      const [before, after] = [JSON.parse(json), JSON.parse(changed)];
      const versions = ([...written, ...stored] as Pod[]).filter(
        ({ metadata }) => metadata.uid === before.metadata.uid,
      );
      const unsent = diffFields(before, after).find(({ path }) =>
        versions.every((version) => diffFields(version, after).some((change) => change.path === path)),
      );
      if (!unsent) continue;
      const path = unsent.path.replace(/^(spec\.nodeName).*/, '$1');
      const method =
        path === 'spec.nodeName' ? 'bind' : path.startsWith('status') ? 'updateStatus' : 'update';
      return `\`${file}\` only changed \`${path}\` in its own copy of the Pod. To change the stored Pod, use \`api.${method}\`.`;
    }
    return undefined;
  }
}

/** Returns undefined if the reader has added something that JSON can't hold, such as a cycle. */
function tryToStringify(pod: Pod): string | undefined {
  try {
    return JSON.stringify(pod);
  } catch {
    return undefined;
  }
}
