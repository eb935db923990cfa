/**
 * Switches a narrow workbench between its code and its result, by setting `data-side` for the style sheets.
 */

const buttons = (): HTMLButtonElement[] => [
  ...document.querySelectorAll<HTMLButtonElement>('.workbench-sides button'),
];

export function showSide(side: string): void {
  document.querySelector('main')?.setAttribute('data-side', side);
  for (const button of buttons()) button.ariaPressed = `${button.value === side}`;
}

export function connectSides(): void {
  for (const button of buttons()) button.addEventListener('click', () => showSide(button.value));
}
