/**
 * The places where the engine has its own wording, because Kubernetes' prose and parser aren't in this repository.
 * A case that differs only there is compared by its facts, and `npm run golden` lists it with the reason.
 */

export interface WordingDifference {
  readonly reason: string;
  /**
   * Strips the wording from a text, and leaves the facts to compare. Unrelated text is returned unchanged.
   */
  facts(text: string): string;
}

const flag = /^ +(?:(-\w), )?(--[\w-]+=\S*?)(?::$| {2})/gm;
const command = /^ {2}([a-z][a-z-]*) {2,}\S/gm;

export const helpText: WordingDifference = {
  reason: "kubectl's help is in our own words; its commands, flags, defaults and errors are compared",
  facts(text) {
    if (!/^Usage:\n {2}kubectl|^The following options can be passed/m.test(text)) return text;
    return [
      ...[...text.matchAll(command)].map(([, name]) => name).sort(),
      ...[...text.matchAll(flag)].map(([, short = '', long]) => `${long} ${short}`).sort(),
      ...(text.match(/^(?:error: |Unknown help topic).*/gm) ?? []),
    ].join('\n');
  },
};

const SNIPPET = String.raw`(?:\n \| .*\n \| [.\uff0e]*[\^\uff3e])?`;
const syntaxErrors = new RegExp(
  String.raw`Syntax error: .*(${SNIPPET})(?:\nERROR: <input>:\d+:\d+: Syntax error: .*${SNIPPET})*`,
  'g',
);

export const celSyntaxError: WordingDifference = {
  reason: "CEL's syntax errors come from our own parser; the first error's position is compared",
  facts: (text) => text.replace(syntaxErrors, 'Syntax error$1'),
};

/** The output of `kubectl explain` with OpenAPI 2. The recordings lack that document, so ours is used. */
const explainedByVersion2: WordingDifference = {
  reason:
    "explain's descriptions come from @kubernetes/client-node; its kinds, fields and types are compared",
  facts: (text) => (/^KIND: {5}\S/.test(text) ? text.replace(/^(?: {5}[^\t\n]*)?\n/gm, '') : text),
};

const openApiHash: WordingDifference = {
  reason: "an OpenAPI document's hash covers its descriptions, so it isn't compared",
  facts: (text) => text.replace(/(\/openapi\/v3\/\S*\?hash=)[\dA-F]+/g, '$1'),
};

export const wordingDifferences: readonly WordingDifference[] = [
  helpText,
  celSyntaxError,
  explainedByVersion2,
  openApiHash,
];

/** Applies `wording.facts` to every string in a JSON value. */
export function factsOf(value: unknown, wording: WordingDifference): unknown {
  if (typeof value === 'string') return wording.facts(value);
  if (Array.isArray(value)) return value.map((each) => factsOf(each, wording));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, factsOf(each, wording)]));
}
