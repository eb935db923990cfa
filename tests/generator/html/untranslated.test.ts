import { expect, test } from 'vitest';
import { editHtml } from '../../../src/generator/html/parsed-html.ts';
import { markUntranslatedNames } from '../../../src/generator/html/untranslated.ts';

/** Runs `markUntranslatedNames`, and shows each `<span translate="no">` as square brackets. */
const markNames = (html: string): string =>
  editHtml(`<main>${html}</main>`, markUntranslatedNames)
    .replace(/<span translate="no">(.*?)<\/span>/g, '[$1]')
    .slice('<main>'.length, -'</main>'.length);

test('translate="no" is added to code elements, and to Kubernetes names in sentences', () => {
  expect(
    markNames('<p>The kubelet runs <code>nginx</code>,<br>the Pod’s <a href="/">etcd</a> on node-1.</p>'),
  ).toBe(
    '<p>The [kubelet] runs <code translate="no">nginx</code>,<br>the [Pod]’s <a href="/">[etcd]</a> on [node-1].</p>',
  );
  expect(markNames('<pre class="a > b">Pods</pre>')).toBe('<pre class="a > b" translate="no">Pods</pre>');
});

test.each([
  '<p>A service for Podman, a job, and pod/nginx.</p>',
  '<p class="row" title="Pod">A Pod</p>',
  '<one-pod-cell><p>A Pod</p></one-pod-cell>',
  '<svg><path d=""/><text>Pod</text></svg>',
  '<script>const html = "<p>Pod <code>a</code></p>";</script>',
])('markUntranslatedNames leaves %s unchanged', (html) => {
  expect(markNames(html)).toBe(html);
});
