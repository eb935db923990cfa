/**
 * Prepares a page for the browser's translation. Code and output get `translate="no"` whenever they appear, and text that
 * a translator has replaced can still be updated.
 *
 * A translator swaps text nodes for `<font>` elements. Preact would then write to nodes that are no longer in the page. So
 * those nodes go back in, empty. When anything in their parent changes, the translation is removed and their text returns,
 * and the translator starts over.
 */

/**
 * The elements not to translate. The build also marks the first four in the HTML
 * (src/generator/html/untranslated.ts).
 */
const UNTRANSLATED =
  'pre, code, kbd, samp, svg text, .output table, .screen .entry, .inspector, .monaco-editor, .xterm';

/** Maps a parent node to its translated text nodes, each with its original text. */
const translated = new WeakMap<Node, Map<Text, string>>();

const observer = new MutationObserver((records) => {
  const byTranslator = new Set(records.filter(isTranslation).map(({ target }) => target));
  // Go backward, so that a text node's next sibling has been reinserted before the node itself is.
  for (const record of [...records].reverse()) {
    if (byTranslator.has(record.target)) reinsertEmptyTexts(record);
    else if (record.target instanceof Text)
      translated.get(record.target.parentNode as Node)?.delete(record.target);
    for (const added of record.addedNodes) if (added instanceof Element) markUntranslated(added);
  }
  for (const { target } of records) {
    const parent = target instanceof Text ? target.parentNode : target;
    if (parent && !byTranslator.has(parent) && translated.has(parent)) undoTranslation(parent, records);
  }
  // Discard the records of the mutations that this callback just made.
  observer.takeRecords();
});

const isFont = ({ nodeName }: Node): boolean => nodeName === 'FONT';

/**
 * Whether a mutation comes from a translator. Editable elements don't count, because browsers also add
 * `<font>` there to keep the color of text that the reader types over.
 */
function isTranslation({ target, addedNodes }: MutationRecord): boolean {
  return [...addedNodes].some(isFont) && !(target as HTMLElement).isContentEditable;
}

function markUntranslated(root: Element): void {
  const elements = root.matches(UNTRANSLATED) ? [root] : root.querySelectorAll(UNTRANSLATED);
  for (const element of elements) element.setAttribute('translate', 'no');
}

function reinsertEmptyTexts({ target: parent, removedNodes, nextSibling }: MutationRecord): void {
  const texts = translated.get(parent) ?? new Map<Text, string>();
  translated.set(parent, texts);
  for (const text of removedNodes) {
    if (!(text instanceof Text) || text.parentNode) continue;
    if (!texts.has(text)) texts.set(text, text.data);
    text.data = '';
    parent.insertBefore(text, nextSibling?.parentNode === parent ? nextSibling : null);
    observer.observe(text, { characterData: true });
  }
}

function undoTranslation(parent: Node, records: readonly MutationRecord[]): void {
  const texts = translated.get(parent) ?? new Map<Text, string>();
  translated.delete(parent);
  const changes = records.filter(({ target }) => target === parent);
  // "Show original" swaps the `<font>` elements for text, which would then be there twice.
  const isUndone =
    changes.some(({ removedNodes }) => [...removedNodes].some(isFont)) &&
    [...texts.keys()].every((text) => text.parentNode === parent);
  for (const added of isUndone ? changes.flatMap(({ addedNodes }) => [...addedNodes]) : [])
    if (added instanceof Text && !texts.has(added)) added.remove();
  for (const child of [...parent.childNodes]) if (isFont(child)) child.remove();
  for (const [text, data] of texts) text.data = data;
}

markUntranslated(document.body);
observer.observe(document.body, { childList: true, subtree: true });
