/** Tests which words of a caption get `translate="no"`, so that a browser's translator skips them. */
import { type ComponentChildren, Fragment, h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { withMarkedNames } from '../../../../src/browser/pictures/close-ups/caption-names.tsx';
import { Name } from '../../../../src/browser/pictures/close-ups/kit/text.tsx';
import { editHtml } from '../../../../src/generator/html/parsed-html.ts';
import { markUntranslatedNames } from '../../../../src/generator/html/untranslated.ts';

const name = (children: string) => h(Name, { tone: 'good', children });

/** Renders a caption as the build does, and puts brackets around the parts that aren't translated. */
const renderCaption = (...caption: ComponentChildren[]): string =>
  editHtml(renderToString(h('p', {}, withMarkedNames(h(Fragment, {}, ...caption)))), markUntranslatedNames)
    .replace(/<\w+ translate="no">(.*?)<\/\w+>/g, '[$1]')
    .replace(/<.*?>/g, '');

test('Kubernetes terms are marked as untranslatable, even inside nested elements', () => {
  expect(renderCaption('The kubelet starts ', 2, ' Pods on node-1. ', name('A Pod answers.'))).toBe(
    'The [kubelet] starts 2 [Pods] on [node-1]. A [Pod] answers.',
  );
});

test('a single colored word is untranslatable, but a colored phrase is translated', () => {
  expect(renderCaption(name('web'), ' waits, and ', name('the pull fails'), h('code', {}, 'get Pod'))).toBe(
    '[web] waits, and the pull fails[get Pod]',
  );
});
