import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

interface Shop {
  readonly data?: Readonly<Record<string, string>>;
  readonly metadata: {
    readonly managedFields?: readonly {
      readonly manager?: string;
      readonly operation?: string;
      readonly fieldsV1?: { readonly 'f:data'?: Readonly<Record<string, unknown>> };
    }[];
  };
}

/** At the end, sales alone owns the motto, and design still owns the color. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const shops = events.flatMap((event) =>
    event.kind === 'watch.sent' && event.data.watcher === 'kubernetes-admin'
      ? [event.data.object as unknown as Shop]
      : [],
  );
  const { data = {}, metadata } = shops.at(-1) ?? { metadata: {} };
  const entries = metadata.managedFields ?? [];
  const ownersOf = (field: string): string =>
    entries
      .filter(({ fieldsV1 }) => fieldsV1?.['f:data']?.[`f:${field}`])
      .map(({ manager, operation }) => `${manager} (${operation})`)
      .join(' and ') || 'nobody';
  const [motto, color] = ['motto', 'color'].map(ownersOf);
  return [
    {
      passed: data.motto === 'buy now',
      words:
        data.motto === 'buy now'
          ? 'The motto is “buy now”.'
          : motto === 'design (Apply)'
            ? 'The motto hasn’t changed. The design team owns it, so your request got 409 Conflict.'
            : `The motto is “${data.motto}”, and its owner is ${motto}.`,
    },
    {
      passed: motto === 'sales (Apply)',
      words:
        motto === 'sales (Apply)'
          ? 'The sales team set it with apply, and now owns it.'
          : motto === 'sales (Update)'
            ? 'The sales team set the motto with an ordinary patch, so leaving it out of a later apply wouldn’t remove it. Use apply instead.'
            : `The motto belongs to ${motto}. It should belong only to sales (Apply).`,
      outcome: '**the sales team owns the motto**, and the design team still owns the color.',
    },
    {
      passed: data.color === 'blue' && color === 'design (Apply)',
      words:
        data.color !== 'blue'
          ? 'The color is gone. The design team owned it, and then left it out of an apply. Apply the motto as sales.'
          : color === 'design (Apply)'
            ? 'The color is still blue, and the design team still owns it.'
            : `The color belongs to ${color}. Leave it out of the sales team’s request.`,
    },
  ];
}
