/** Returns the vertical middle of the screen, or of the area below a pinned picture. */
export function middleOfText(): number {
  const picture = document.querySelector<HTMLElement>('one-pod-close-up');
  const isPinned = picture && getComputedStyle(picture).position === 'sticky';
  return (innerHeight + (isPinned ? picture.offsetHeight : 0)) / 2;
}
