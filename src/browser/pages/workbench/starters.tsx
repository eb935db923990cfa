/** The menu of starters. It names the one that the program has. */
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { isYaml } from '../../../runtime/card-text.ts';
import { closeWhenLeft } from '../../base/dom/close-when-left.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { Starter } from '../../widgets/cell/source.ts';

export function Starters({ cell }: { readonly cell: Cell }): VNode {
  const menu = useRef<HTMLDetailsElement>(null);
  useEffect(() => closeWhenLeft(menu.current as HTMLDetailsElement), []);
  const { starters = [], original, key } = cell.source;
  // The reader's own figures may have joined the starter's.
  const isUsed = ({ declarations }: Starter): boolean =>
    declarations.every(({ name, code }) => name === 'figures' || cell.text.value.includes(code));
  const choose = async (starter: Starter): Promise<void> => {
    menu.current?.removeAttribute('open');
    menu.current?.querySelector('summary')?.focus();
    const [module, closeUp] = await Promise.all([
      cell.load('the starter', () => import('../../widgets/cell/with-starter.ts')),
      cell.load('the starter', async () =>
        (await import('../../pictures/close-ups/load-close-up.ts')).loadCloseUpOf(key),
      ),
      cell.keep(),
    ]);
    if (!module) return;
    const name = starter.declarations[0]?.name ?? '';
    cell.pickedTab.value = isYaml(name) ? name : undefined;
    await cell.write(
      module.withStarter(cell.text.peek(), original, starter, closeUp?.settings, starters),
      'solution',
    );
  };
  const used = starters.find(isUsed);
  return (
    <details ref={menu} class="starter-menu">
      <summary>
        {used ? 'Starter' : 'Starters'}
        {used && <b>: {used.title}</b>}
      </summary>
      <div>
        {starters.map((starter) => (
          <button
            key={starter.title}
            type="button"
            aria-current={isUsed(starter)}
            onClick={() => void choose(starter)}
          >
            {starter.title}
          </button>
        ))}
      </div>
    </details>
  );
}
