/** Which words of a caption a translator leaves alone. */
import { type ComponentChildren, Fragment, h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { withMarkedNames } from '../../../../src/browser/pictures/close-ups/caption-names.tsx';
import { Name } from '../../../../src/browser/pictures/close-ups/kit/text.tsx';
import { withUntranslatedNames } from '../../../../src/build/book/untranslated.ts';

const name = (children: string) => h(Name, { tone: 'good', children });

/** The caption as the build writes it, with brackets around what isn't translated. */
const built = (...caption: ComponentChildren[]): string =>
  withUntranslatedNames(renderToString(h('p', {}, withMarkedNames(h(Fragment, {}, ...caption)))))
    .replace(/<\w+ translate="no">(.*?)<\/\w+>/g, '[$1]')
    .replace(/<.*?>/g, '');

test('Kubernetes’ names are marked, wherever they are', () => {
  expect(built('The kubelet starts ', 2, ' Pods on node-1. ', name('A Pod answers.'))).toBe(
    'The [kubelet] starts 2 [Pods] on [node-1]. A [Pod] answers.',
  );
});

test('a colored word is a name, and a colored phrase isn’t', () => {
  expect(built(name('web'), ' waits, and ', name('the pull fails'), h('code', {}, 'get Pod'))).toBe(
    '[web] waits, and the pull fails[get Pod]',
  );
});
