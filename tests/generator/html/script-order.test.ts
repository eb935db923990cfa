import { expect, test } from 'vitest';
import { editHtml } from '../../../src/generator/html/parsed-html.ts';
import { orderScripts } from '../../../src/generator/html/script-order.ts';

const withScripts = (html: string): string =>
  html.replace(/\[(\w+)\]/g, '<script type="module" src="/_astro/$1.astro_script.js"></script>');

test.each([
  '[CloseUp]<p>a</p>[Cell][OpenLinks]<div>[More]</div>[Terminal]<script>inline</script>',
  '[CloseUp]<p>a</p>[More]<div>[Cell][OpenLinks]</div>[Terminal]<script>inline</script>',
])('a page is the same, whichever component was rendered first: %s', (html) => {
  expect(editHtml(withScripts(html), orderScripts)).toBe(
    withScripts('<p>a</p><div></div><script>inline</script>[CloseUp][Cell][OpenLinks][More][Terminal]'),
  );
});
