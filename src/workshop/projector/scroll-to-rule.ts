/** Scrolls a projected card to its rule: the function that the reader wrote, or a policy's validations. */

const RULE =
  /^(?:(?:async )?function (?:score|filter|review|reconcile)\(| {2}(?:async )?(?:score|filter|review)\(.*\{$| {2}validations:)/;
const COMMENT = /^\s*(?:\/\/|#)/;

/** Scrolls the rule to the top, or the comment above it if both fit. */
export function scrollToRule(card: Element): void {
  const code = card.querySelector('.card .code');
  const lines = [...(code?.querySelectorAll('code > .line') ?? [])];
  const at = lines.findIndex(({ textContent }) => RULE.test(textContent));
  const first = lines[at];
  const end = first?.textContent.startsWith(' ') ? '  },' : '}';
  const last = lines.slice(at).find(({ textContent }) => textContent === end);
  if (!code || !first) return;
  const comment =
    lines[lines.slice(0, at).findLastIndex(({ textContent }) => !COMMENT.test(textContent)) + 1] ?? first;
  const topOf = (element: Element): number => element.getBoundingClientRect().top;
  const fits = (last ?? first).getBoundingClientRect().bottom - topOf(comment) <= code.clientHeight;
  code.scrollTop += topOf(fits ? comment : first) - topOf(code);
}
