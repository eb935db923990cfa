/** Reads a card's text (card-text.ts): which files it has, which of them its program uses, and where the reader's rule is. */
import { type CardFiles, type Files, isRule, isYaml, namesFile, splitFiles } from './card-text.ts';
import { scanCode } from './scan-code.ts';

export interface Card extends CardFiles {
  /**
   * - `rule`: the program only tries out the plugin or hook in `ruleFile`.
   * - `mixed`: the program imports that file, and also has a plugin or hook of its own.
   * - `program`: the program does without such a file, as older work does.
   */
  readonly kind: 'rule' | 'mixed' | 'program';
  /** plugin.ts or webhook.ts, even if the program doesn't import it. */
  readonly ruleFile: string | undefined;
  /** The tabs that the program imports when it runs, and the YAML that their strings name. */
  readonly used: readonly string[];
}

const DECLARES_RULE = /^(?:export )?(?:const|let) (?:plugin|webhook)\b/m;
/** A method or a function property. In the scheduler's configuration, `score` is an object. */
const HAS_HOOK = /[{,]\s*(?:async )?(?:review|filter|score)\s*(?:\(|:\s*(?:\(|async|function|\w+\s*=>))/;

const cards = new WeakMap<CardFiles, Card>();

export function parseCard(text: string): Card {
  const files = splitFiles(text);
  const card = cards.get(files) ?? cardOf(files);
  cards.set(files, card);
  return card;
}

function cardOf({ first, others }: CardFiles): Card {
  const names = Object.keys(others);
  const imported = importedTabs(first, others);
  const strings = [first, ...Object.values(imported)].flatMap((code) => scanCode(code).strings).join();
  const used = names.filter((name) => (isYaml(name) ? namesFile(strings, name) : name in imported));
  const ruleFile = used.find(isRule);
  if (!ruleFile) return { first, others, used, kind: 'program', ruleFile: names.find(isRule) };
  const ofRule = importedTabs(`import './${ruleFile}'`, others);
  const rest = [first, ...Object.entries(imported).flatMap(([name, code]) => (name in ofRule ? [] : code))];
  const isMixed =
    HAS_HOOK.test(scanCode(first).bare) || rest.some((code) => DECLARES_RULE.test(scanCode(code).bare));
  return { first, others, used, kind: isMixed ? 'mixed' : 'rule', ruleFile };
}

/** The tabs that this code imports, also by way of other tabs. */
export function importedTabs(code: string, tabs: Files, { withTypes = false } = {}): Files {
  const found: Record<string, string> = {};
  const queue = [code];
  for (const each of queue)
    for (const { path, isType } of scanCode(each).imports) {
      const name = path.startsWith('./') ? path.slice(2) : '';
      const content = tabs[name];
      if (content !== undefined && !(name in found) && (withTypes || !isType))
        queue.push((found[name] = content));
    }
  return found;
}
