/** Marks a line of the code in `container`, such as the one that `#L27` names, and brings it into view. */
export function markLine(container: ParentNode): void {
  for (const marked of document.querySelectorAll('.line.named')) marked.classList.remove('named');
  const number = Number(/[#:]L(\d+)$/.exec(location.hash)?.[1]);
  const line = container.querySelectorAll('.line')[number - 1];
  line?.classList.add('named');
  line?.scrollIntoView({ block: 'center' });
}
