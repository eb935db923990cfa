/** Loads the functions that read a card's code. They need a parser, which is too large to load with the page. */
import { signal } from '@preact/signals';

type Scanner = typeof import('../../../runtime/parse-card.ts') &
  typeof import('../../../runtime/needs-node.ts') &
  typeof import('../../../explain/chapters/assignment-note.ts');

/** Undefined until `loadScanner` has finished. */
export const scanner = signal<Scanner | undefined>(undefined);

export async function loadScanner(): Promise<Scanner> {
  const [cards, imports, notes] = await Promise.all([
    import('../../../runtime/parse-card.ts'),
    import('../../../runtime/needs-node.ts'),
    import('../../../explain/chapters/assignment-note.ts'),
  ]);
  scanner.value ??= { ...cards, ...imports, ...notes };
  return scanner.value;
}
