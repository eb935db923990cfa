/** Older saved work and links have their settings in constants, where today's controls don't look. The card offers a way over. */
import { computed } from '@preact/signals';
import { settingsIn } from '../../pictures/close-ups/settings.ts';
import type { Cell } from '../cell/cell.ts';
import type { Notice } from '../cell/notices.tsx';

export function offerNewerProgram(cell: Cell): void {
  const { original } = cell.source;
  const hasMore = (one: object, other: object): boolean => Object.keys(one).some((name) => !(name in other));
  const isOlder = computed(() => {
    const [text, places] = [cell.text.value, cell.places.value];
    const constants = settingsIn(text);
    const lacksPlaces = hasMore(places ?? {}, settingsIn(text, places));
    return 'busyDay' in constants || (hasMore(constants, settingsIn(original)) && lacksPlaces);
  });
  const offer: Notice = {
    tone: 'plain',
    words:
      'Some of the picture’s controls don’t fit this version of the program. If you switch, yours stays in the history.',
    actions: [{ label: 'Switch to the book’s', press: () => void cell.write(original, 'reset') }],
  };
  isOlder.subscribe(async (is) => {
    cell.notices.show('older', is ? offer : undefined);
    const module = is && (await import('./move-plugin.ts').catch(() => undefined));
    if (!module || !isOlder.peek()) return;
    const moved = (): string | undefined =>
      module.withMovedPlugin(cell.text.peek(), original, cell.places.peek());
    if (moved())
      cell.notices.show('older', {
        tone: 'plain',
        words:
          'The book has a newer program for your plugin. If you move over, this version stays in the history.',
        actions: [
          { label: 'Move my function over', press: () => void cell.write(moved() ?? original, 'solution') },
        ],
      });
  });
}
