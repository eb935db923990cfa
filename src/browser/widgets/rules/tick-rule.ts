/**
 * Ticks and unticks another step's rule (see step-rules.ts) in a card's text. `key` names that card. Ticking
 * and unticking throw an `AmbiguousSettingError` if the reader's own code is in the way.
 */
import { type StepRule, stepRules, tickedRulesOf } from '../../../explain/step-rules.ts';
import { type Files, isYaml, joinFiles, splitFiles } from '../../../runtime/card-text.ts';
import { importedTabs, parseCard } from '../../../runtime/parse-card.ts';
import { scanCode } from '../../../runtime/scan-code.ts';
import { catchAmbiguity } from '../../pictures/close-ups/places/place.ts';
import { fileNameOf } from '../cell/source.ts';
import { installRule, uninstallRule } from './install-rule.ts';

/** Returns the names of the tabs that this code imports or reads, directly or indirectly. */
const tabsNeededBy = (first: string, others: Files): string[] => [
  ...Object.keys(importedTabs(first, others, { withTypes: true })),
  ...parseCard(joinFiles({ first, others })).used.filter(isYaml),
];

/** Returns a rule's file from a card's text, followed by the tabs that it needs. */
export function readRuleFiles(text: string, file: string): Files {
  const { others } = splitFiles(text);
  const code = others[file];
  if (code === undefined) return {};
  const names = [file, ...(isYaml(file) ? [] : tabsNeededBy(code, others))];
  return Object.fromEntries(names.map((name) => [name, others[name] ?? '']));
}

/** Matches a string that's just a tab's name, such as `'./teams.ts'`. */
const TAB_NAME = /(?<=['"`](?:\.\/)?)[\w-][\w.-]*\.(?:ts|yaml)(?=['"`])/g;

/** Renames files, along with their references to each other. */
function renameFiles(files: Files, rename: (name: string, index: number) => string): Files {
  const names = new Map(Object.keys(files).map((name, index) => [name, rename(name, index)]));
  const newName = (name: string): string => names.get(name) ?? name;
  return Object.fromEntries(
    Object.entries(files).map(([name, code]) => [
      newName(name),
      isYaml(name) ? code : code.replace(TAB_NAME, newName),
    ]),
  );
}

/** Whether two results of `readRuleFiles` are the same, apart from the files' names. */
export function isSameRule(one: Files, other: Files): boolean {
  const [a, b] = [one, other].map((files) => JSON.stringify(renameFiles(files, (_, index) => `${index}`)));
  return a === b;
}

/** Copies a rule's `files` into the card, and installs the rule. If it's already ticked, this replaces the copy. */
export function tickRule(key: string, text: string, rule: StepRule, files: Files): string {
  const rest = tickedRulesOf(key, text).includes(rule) ? untickRule(key, text, rule) : text;
  const { first, others } = splitFiles(rest);
  const taken = [
    fileNameOf(key),
    ...Object.keys(others),
    ...stepRules.flatMap(({ file, copy }) => [file, copy]),
  ];
  const freeName = (name: string): string => {
    const prefixed = `${rule.kind}-${name}`;
    return taken.includes(prefixed) || prefixed in files ? freeName(prefixed) : prefixed;
  };
  const copies = renameFiles(files, (name, index) =>
    index === 0 ? rule.copy : taken.includes(name) ? freeName(name) : name,
  );
  return joinFiles({
    first: installRule(key, first, rule, hasUniqueName(copies[rule.copy] ?? '', others)),
    others: { ...others, ...copies },
  });
}

/**
 * Whether the reader has given a plugin a name that no other tab has. Such a name stays, because it may be meant
 * to replace a built-in plugin.
 */
function hasUniqueName(code: string, others: Files): boolean {
  const name = /^export const plugin\b[^{;]*\{\s*name: ['"](.+?)['"]/m.exec(code)?.[1] ?? 'Yours';
  return name !== 'Yours' && !Object.values(others).some((tab) => scanCode(tab).strings.includes(name));
}

/** Removes a rule's lines, and those of its tabs that the rest of the program doesn't need. */
export function untickRule(key: string, text: string, rule: StepRule): string {
  const { first: program, others } = splitFiles(text);
  const first = uninstallRule(key, program, rule);
  const [copies, needed] = [readRuleFiles(text, rule.copy), tabsNeededBy(first, others)];
  const tabs = Object.entries(others).filter(([name]) => !(name in copies) || needed.includes(name));
  return joinFiles({ first, others: Object.fromEntries(tabs) });
}

/** Unticks all rules, except for those whose lines the reader has rewritten. */
export const untickAll = (key: string, text: string): string =>
  tickedRulesOf(key, text).reduce((rest, rule) => {
    const unticked = catchAmbiguity(() => untickRule(key, rest, rule));
    return typeof unticked === 'string' ? unticked : rest;
  }, text);

/** Adds the rules that are ticked in `current` to one of the book's texts for the same card. */
export const withTicksOf = (key: string, current: string, bookText: string): string =>
  tickedRulesOf(key, current).reduce(
    (text, rule) => tickRule(key, text, rule, readRuleFiles(current, rule.copy)),
    bookText,
  );
