import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The program's body has every field of kubectl's, with its value, and no other. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const bodyOf = (actor: string): unknown => {
    const sent = events.find(
      (event) => event.kind === 'request.sent' && event.data.method === 'POST' && event.actor === actor,
    );
    return sent?.kind === 'request.sent' ? sent.data.body : undefined;
  };
  const [yours, kubectls] = [bodyOf('program'), bodyOf('kubectl')];
  if (!yours || !kubectls)
    return [
      {
        passed: false,
        words: "There's nothing to compare. Leave both requests in the program.",
      },
    ];
  const mine = fieldsOf(yours);
  const theirs = fieldsOf(kubectls);
  const missing = [...theirs.keys()].filter((field) => !mine.has(field));
  const excess = [...mine.keys()].filter((field) => !theirs.has(field));
  const other = [...theirs.keys()].filter(
    (field) => mine.has(field) && mine.get(field) !== theirs.get(field),
  );
  return [
    {
      passed: missing.length === 0,
      words:
        missing.length === 0
          ? 'You have every field that kubectl sends.'
          : `kubectl also sends ${missing.join(', ')}.`,
    },
    {
      passed: excess.length === 0,
      words:
        excess.length === 0
          ? "You don't have any extra fields."
          : `kubectl doesn't send ${excess.join(', ')}. The API server adds that later.`,
    },
    {
      passed: other.length === 0,
      words:
        other.length === 0
          ? 'All your values are right.'
          : `kubectl sends different values: ${other.map((field) => `${field} is ${theirs.get(field)}`).join(', ')}.`,
      outcome: 'your body has **the same fields and values** as the one that kubectl sends.',
    },
  ];
}

/** The leaves of a JSON value by their paths, empty objects too. */
function fieldsOf(value: unknown, path = ''): Map<string, string> {
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  if (entries.length === 0) return new Map([[path, JSON.stringify(value)]]);
  return new Map(entries.flatMap(([key, each]) => [...fieldsOf(each, path ? `${path}.${key}` : key)]));
}
