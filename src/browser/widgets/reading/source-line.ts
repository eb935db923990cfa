/** Marks the line of a source file that the address names, such as `#L27`, and brings it into view. */
export function markLine(): void {
  for (const marked of document.querySelectorAll('.line.named')) marked.classList.remove('named');
  const number = Number(/^#L(\d+)$/.exec(location.hash)?.[1]);
  const line = document.querySelectorAll('main .line')[number - 1];
  line?.classList.add('named');
  line?.scrollIntoView({ block: 'center' });
}
