/**
 * Shows what admission did to an object: the results of the reader's webhooks and policies, those of the
 * built-in plugins, and a diff of the whole object.
 */
import type { VNode } from 'preact';
import type { ChainLink, View } from '#engine';
import { toYaml } from '../../../explain/object-text.ts';
import { formatCount } from '../../../explain/wording/format-count.ts';
import { IndentedText } from '../../base/code/lines.tsx';
import { ObjectDiff } from './object-diff.tsx';

type Operation = NonNullable<ChainLink['patch']>[number];

/** Whether this is a built-in plugin. Its name is like `ServiceAccount`, rather than `team.example.com`. */
const isBuiltIn = ({ name }: ChainLink): boolean => /^[A-Z][A-Za-z]*$/.test(name);

/** The longest patch value that's shown inline. Longer ones are collapsed. */
const INLINE_CHARS_MAX = 60;

const outcomes: Readonly<Record<ChainLink['outcome'], string>> = {
  unchanged: 'changes nothing',
  changed: 'changes the object',
  allowed: 'accepts it',
  denied: 'rejects it',
  failed: 'fails',
};

export function AdmissionChain({ chain }: { readonly chain: Extract<View, { kind: 'chain' }> }): VNode {
  const readerLinks = chain.links.filter((link) => !isBuiltIn(link));
  const builtIn = chain.links.filter(isBuiltIn);
  const changes = builtIn.reduce((count, { patch = [] }) => count + patch.length, 0);
  return (
    <>
      {readerLinks.length > 0 && <Links links={readerLinks} />}
      <details class="aside" open={readerLinks.length === 0}>
        <summary>
          {changes === 0 ? 'Built-in plugins' : `${formatCount(changes, 'change')} by built-in plugins`}
        </summary>
        <BuiltInLinks links={builtIn} />
      </details>
      <details class="aside">
        <summary>The whole object, before and after</summary>
        <ObjectDiff before={chain.before} after={chain.after} isWhole />
      </details>
    </>
  );
}

/** Lists the plugins that changed or rejected the object, and only names the others. */
function BuiltInLinks({ links }: { readonly links: readonly ChainLink[] }): VNode {
  const isQuiet = ({ outcome, note }: ChainLink): boolean =>
    !note && (outcome === 'unchanged' || outcome === 'allowed');
  const namesWith = (outcome: ChainLink['outcome']): string =>
    [
      ...new Set(links.filter((link) => isQuiet(link) && link.outcome === outcome).map(({ name }) => name)),
    ].join(', ');
  const [unchanged, allowed] = [namesWith('unchanged'), namesWith('allowed')];
  return (
    <>
      <Links links={links.filter((link) => !isQuiet(link))} />
      {unchanged && <p>No change: {unchanged}</p>}
      {allowed && <p>Checked it afterward, and accepted it: {allowed}</p>}
    </>
  );
}

function Links({ links }: { readonly links: readonly ChainLink[] }): VNode {
  return (
    <ol class="chain">
      {links.map(({ name, outcome, note, patch = [] }, index) => (
        <li key={index} class={outcome}>
          <code>{name}</code>{' '}
          <span class="outcome">
            {outcomes[outcome] ?? outcome}
            {note && `: ${note}`}
          </span>
          {patch.length > 0 && (
            <ul class="patch">
              {patch.map((operation, at) => (
                <li key={at}>{renderOperation(operation)}</li>
              ))}
            </ul>
          )}
        </li>
      ))}
    </ol>
  );
}

/** Writes an operation that sets `/metadata/labels/team` to `web` as "+ metadata.labels.team: web". */
function renderOperation({ op, path, value: written }: Operation): VNode {
  const keys = path
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
  let value = written;
  while (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    const [entry, another] = Object.entries(value);
    if (!entry || another) break;
    keys.push(entry[0]);
    value = entry[1];
  }
  const field = keys.join('.');
  if (op === 'remove') return <del>- {field}</del>;
  const text = toYaml(value);
  if (!text.includes('\n') && text.length <= INLINE_CHARS_MAX) return <ins>{`+ ${field}: ${text}`}</ins>;
  return (
    <details>
      <summary>
        <ins>+ {field}</ins>
      </summary>
      <pre class="yaml">
        <IndentedText text={text} />
      </pre>
    </details>
  );
}
