/** Makes a `<details>` behave like a menu: Escape closes it, and so does a click or the focus anywhere else. */
export function closeWhenLeft(menu: HTMLDetailsElement): void {
  for (const type of ['pointerdown', 'focusin'])
    document.addEventListener(type, ({ target }) => {
      if (!menu.contains(target as Node)) menu.open = false;
    });
  // Close after a click on a `#fragment` link, since no page load will do that.
  menu.addEventListener('click', ({ target }) => {
    if ((target as HTMLAnchorElement).hash) menu.open = false;
  });
  document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Escape' || !menu.open) return;
    menu.open = false;
    menu.querySelector('summary')?.focus();
  });
}
