/**
 * Redirects old links such as `3-handoff/#step-14-score` to the step's page, `3-handoff/score/`. Without
 * JavaScript, the browser scrolls to that step's link on the chapter's page.
 */

function redirectToStep(): void {
  const place = document.getElementById(location.hash.slice(1));
  const link = place?.closest('.step-list li')?.querySelector('a');
  if (link) location.replace(link.href);
}

addEventListener('hashchange', redirectToStep);
redirectToStep();
