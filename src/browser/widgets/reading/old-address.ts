/**
 * Redirects a released link to a step's own page: `3-handoff/#step-14-score` goes to `3-handoff/score/`. Without a script,
 * the browser scrolls to that step's link on the chapter's page.
 */

function lead(): void {
  const place = document.getElementById(location.hash.slice(1));
  const link = place?.closest('.step-list li')?.querySelector('a');
  if (link) location.replace(link.href);
}

addEventListener('hashchange', lead);
lead();
