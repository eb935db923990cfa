/**
 * Analyzes a card's text (card-text.ts): its files, which of them the program uses, and which one has the
 * reader's "rule", meaning their scheduler plugin or admission hook.
 */
import { type CardFiles, type Files, isRule, isYaml, namesFile, splitFiles } from './card-text.ts';
import { scanCode } from './scan-code.ts';

export interface Card extends CardFiles {
  /**
   * - `rule`: the program only tries out the plugin or hook in `ruleFile`.
   * - `mixed`: the program imports that file, and also has a plugin or hook of its own.
   * - `program`: the program imports no such file.
   */
  readonly kind: 'rule' | 'mixed' | 'program';
  /** The first tab with a plugin or hook, such as plugin.ts, even if the program doesn't import it. */
  readonly ruleFile: string | undefined;
  /**
   * The files in use: those that the program imports at run time, and the YAML files named in its strings.
   */
  readonly used: readonly string[];
}

const DECLARES_RULE = /^(?:export )?(?:const|let) (?:plugin|webhook)\b/m;
/**
 * Matches a `review`, `filter` or `score` function in an object, but not `score: { … }` in a scheduler's
 * configuration.
 */
const HAS_HOOK = /[{,]\s*(?:async )?(?:review|filter|score)\s*(?:\(|:\s*(?:\(|async|function|\w+\s*=>))/;

const cardCache = new WeakMap<CardFiles, Card>();

export function parseCard(text: string): Card {
  const files = splitFiles(text);
  const card = cardCache.get(files) ?? cardOf(files);
  cardCache.set(files, card);
  return card;
}

/** Returns the name of the file with the reader's plugin or hook, if any. */
export const ruleFileOf = (text: string): string | undefined => parseCard(text).ruleFile;

function cardOf({ first, others }: CardFiles): Card {
  const names = Object.keys(others);
  // Don't scan a single file, which may be an exercise's YAML.
  if (names.length === 0) return { first, others, used: [], kind: 'program', ruleFile: undefined };
  const imported = importedTabs(first, others);
  const strings = [first, ...Object.values(imported)].flatMap((code) => scanCode(code).strings).join();
  const used = names.filter((name) => (isYaml(name) ? namesFile(strings, name) : name in imported));
  const ruleFile = used.find(isRule);
  if (!ruleFile) return { first, others, used, kind: 'program', ruleFile: names.find(isRule) };
  const ofRule = importedTabs(
    used
      .filter(isRule)
      .map((name) => `import './${name}';`)
      .join(''),
    others,
  );
  const rest = [first, ...Object.entries(imported).flatMap(([name, code]) => (name in ofRule ? [] : code))];
  const isMixed =
    HAS_HOOK.test(scanCode(first).bare) || rest.some((code) => DECLARES_RULE.test(scanCode(code).bare));
  return { first, others, used, kind: isMixed ? 'mixed' : 'rule', ruleFile };
}

/** Returns the files in `tabs` that this code imports, directly or indirectly. */
export function importedTabs(code: string, tabs: Files, { withTypes = false } = {}): Files {
  const imported: Record<string, string> = {};
  const queue = [code];
  for (const each of queue)
    for (const { path, isType } of scanCode(each).imports) {
      const name = path.startsWith('./') ? path.slice(2) : '';
      const content = tabs[name];
      if (content !== undefined && !(name in imported) && (withTypes || !isType))
        queue.push((imported[name] = content));
    }
  return imported;
}
