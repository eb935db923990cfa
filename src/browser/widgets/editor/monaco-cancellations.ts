/**
 * When one of Monaco's widgets closes, it cancels its pending work by rejecting promises, and it doesn't catch them
 * all. Nothing has gone wrong, so the browser shouldn't report an error.
 */
window.addEventListener('unhandledrejection', (event: PromiseRejectionEvent): void => {
  if (event.reason instanceof Error && event.reason.name === 'Canceled') event.preventDefault();
});
