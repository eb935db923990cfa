/** Step 7: the Pod passes a row of plugins and webhooks, and each one writes lines into it. */
import { describeChange } from '../../../../explain/change/pod-changes.ts';
import type { CloseUp } from '../close-up.ts';
import { Switch } from '../kit/controls.tsx';
import { type WithTable, withTable } from './admission/with-table.tsx';
import { Drawing } from './mutating-admission/drawing.tsx';
import { type Facts, hasEmptyMount, hasNoToken, read } from './mutating-admission/facts.ts';
import { judgeLimits } from './mutating-admission/limits-goal.ts';
import { settings } from './mutating-admission/settings.ts';
import { findStopEvents } from './mutating-admission/stop-events.ts';
import { stops } from './mutating-admission/stops.tsx';

const SHORT_WAIT = 30;

const isAccepted = ({ rejection, invalid }: Facts): boolean => (rejection ?? invalid) === undefined;
const optsOut = ({ text }: { text: string }): boolean => text.includes('automountServiceAccountToken: false');
const podOptsOut = ({ lines }: Facts): boolean => lines.some((line) => line.added === 0 && optsOut(line));
const hasSuggestedLimits = (facts: Facts): boolean =>
  isAccepted(facts) &&
  facts.limitMillis['cpu'] === 1500 &&
  facts.limitMillis['memory'] === 64 * 2 ** 20 * 1000;
const hadToken = ({ lines }: Facts): boolean => lines.some(({ tokenOf }) => tokenOf);

/** The base of the close-up, which follows one Pod. `closeUp` adds a table of requests to it. */
const onePod = {
  program: 'steps/mutating-admission.ts',
  subject: 'nginx',
  read,
  stops,
  findStopEvents,
  Drawing,
  ground: 'server',
  description: 'The Pod passes a row of plugins. Below them is its YAML, with the author of each new line.',
  table: ({ mutators }: Facts) => [
    ['Plugin or webhook', 'What it did'],
    ...mutators.map(({ name, outcome, changes }) => [
      name,
      changes.flat().map(describeChange).join(', ') || outcome,
    ]),
  ],
} as const;

export const closeUp: CloseUp<WithTable<Facts>> = {
  ...onePod,
  ...withTable(onePod, (requests) => ({ limits: judgeLimits(requests) })),
  settings,
  Controls: () => (
    <>
      <Switch setting="swapsImage" label="swap the image" />
      <Switch setting="addsCache" label="add a container" />
    </>
  ),
  isWarmUpDone: (facts) => !facts.table && hasSuggestedLimits(facts),
  goals: [
    {
      text: 'Get a Pod without a token, but don’t turn off automountServiceAccountToken.',
      idea: 'In mutating-admission.ts, `disabled` lists the plugins to skip.',
      needsCode: true,
      needsWorkingPods: true,
      isMet: (facts) => !facts.table && hasNoToken(facts) && !podOptsOut(facts),
      finding(facts) {
        if (facts.table || !hadToken(facts)) return 'ServiceAccount added no token.';
        return hasEmptyMount(facts)
          ? 'Your webhook replaced the token’s volume.'
          : 'Your webhook removed the token’s mount.';
      },
      hint(facts) {
        if (facts.table) return undefined;
        return podOptsOut(facts) ? 'The Pod turns it off. Who adds the token?' : webhookHint(facts);
      },
    },
    {
      text: 'Make your Pod wait only half a minute for a node that stops answering.',
      idea: '`spec.tolerations ?? []` is the Pod’s list, or an empty one.',
      // The workbench's goal has the number 2.
      number: 3,
      needsCode: true,
      isMet: (facts) => !facts.table && isAccepted(facts) && facts.waits[0] === SHORT_WAIT,
      finding: 'A webhook runs after the built-in plugins, so it can overrule them.',
      hint: (facts) => (facts.table ? undefined : waitHint(facts)),
    },
  ],
};

const optsOutLate = ({ lines, containers }: Facts): boolean =>
  lines.some((line) => line.added > 0 && optsOut(line)) && containers.some(({ hasToken }) => hasToken);

function webhookHint(facts: Facts): string | undefined {
  const { lines, rejection } = facts;
  if (rejection !== undefined) return undefined;
  if (lines.some(({ tokenOf, removed }) => tokenOf && removed))
    return 'ServiceAccount ran again and put the token back. What if it didn’t run at all?';
  return optsOutLate(facts) ? 'Too late: the token is already there.' : undefined;
}

function waitHint(facts: Facts): string | undefined {
  const { waits, lines, unknownField = '' } = facts;
  if (/toleration|seconds/i.test(unknownField))
    return `A Pod has no field ${unknownField}. Each toleration in the list has its own tolerationSeconds.`;
  const isTrying = lines.some(
    ({ text, tone, removed }) => /toleration/.test(text) && (tone === 'reader' || removed !== undefined),
  );
  if (!isAccepted(facts) || !isTrying) return undefined;
  if (waits.includes(SHORT_WAIT)) return 'Two tolerations match that node, and only the first one counts.';
  if (waits[0] === null) return 'Without a time, your Pod would wait forever.';
  return `Your Pod would wait ${waits[0] ?? 0} seconds. The toleration that counts has the key node.kubernetes.io/unreachable.`;
}
