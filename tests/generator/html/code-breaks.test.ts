/** Tests where long code may wrap. In the expected values, `·` stands for `<wbr>`. */
import { expect, test } from 'vitest';
import {
  keepInlineFlagsWhole,
  withBlockBreaks,
  withBreaks,
  withBreaksInCode,
} from '../../../src/generator/html/code-breaks.ts';
import { editHtml } from '../../../src/generator/html/parsed-html.ts';

test.each([
  ['/^(execve|clone|setns|unshare)/;', '/·^(·execve|·clone|·setns|·unshare)/;'],
  ['pod?.status.containerStatuses[0].state', 'pod·?.status·.containerStatuses[·0]·.state'],
  ['<b>JSON.stringify</b>(&quot;body&quot;).length', '<b>JSON·.stringify</b>(·&quot;body&quot;)·.length'],
  ['everythingElse.map((pod)=&gt;pod)', 'everythingElse·.map(·(·pod)=&gt;pod)'],
  ['https://172.18.0.2:6443/api/v1', 'https://·172.18.0.2:·6443/·api/·v1'],
  ['system:serviceaccount:ci:bot', 'system:·serviceaccount:·ci:·bot'],
  ['invocationsOf&lt;AdmissionPolicy&gt;', 'invocationsOf&lt;·AdmissionPolicy&gt;'],
  ['cluster.pod(name) is short', 'cluster.pod(name) is short'],
])('withBreaks marks where %s may wrap', (code, expected) => {
  expect(withBreaks(code).replaceAll('<wbr>', '·')).toBe(expected);
});

test('withBlockBreaks prevents line breaks inside flags and node names', () => {
  expect(withBlockBreaks('<span class="a-1">drain node-1 --force; i--</span>')).toBe(
    '<span class="a-1">drain <span class="unbroken">node-1</span> <span class="unbroken">--force</span>; i--</span>',
  );
});

test('withBreaksInCode only adds breaks inside <code>, and never twice', () => {
  const path = '/var/run/secrets/kubernetes';
  const marked = '/<wbr>var/<wbr>run/<wbr>secrets/<wbr>kubernetes';
  expect(withBreaksInCode(`<p>${path} <code>${path}</code></p><pre><code>${marked}</code></pre>`)).toBe(
    `<p>${path} <code>${marked}</code></p><pre><code>${marked}</code></pre>`,
  );
});

test.each([
  ['--image nginx', '[--image] nginx'],
  ['run --dry-run=client', 'run [--dry-run]=client'],
  ['--default-not-ready-toleration-seconds', '[--default-not-ready]-toleration-seconds'],
  ['<span class="unbroken">--image</span> --port', '[--image] [--port]'],
])('keepInlineFlagsWhole prevents line breaks inside the flags of %s', (code, expected) => {
  const marked = editHtml(`<one-pod-cell><code>${code}</code></one-pod-cell>`, keepInlineFlagsWhole);
  expect(marked.replace(/<span class="unbroken">(.*?)<\/span>/g, '[$1]')).toBe(
    `<one-pod-cell><code>${expected}</code></one-pod-cell>`,
  );
});

test.each([
  '<p>--image</p>',
  '<pre><code>--image</code></pre>',
  '<one-pod-story><code>--image</code></one-pod-story>',
  '<script>"<code>--image</code>"</script>',
  '<p title="<code>--image</code>"></p>',
])('keepInlineFlagsWhole leaves %s unchanged', (html) => {
  expect(editHtml(html, keepInlineFlagsWhole)).toBe(html);
});
