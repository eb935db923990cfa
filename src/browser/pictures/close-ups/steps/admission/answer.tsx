/** Components that show an admission result, used by the results table and its expanded rows. */
import type { ComponentChildren } from 'preact';
import type { AdmissionResult } from '../../../../../explain/questions/rule-verdicts.ts';
import { TextWithCode } from '../../../../base/code/text-with-code.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import { formatUnlessClause } from './outcome-messages.ts';
import type { RowAnswer } from './rows.ts';

export const toneOfResult: Readonly<Record<AdmissionResult, Tone>> = {
  denied: 'bad',
  failed: 'bad',
  ignored: 'reader',
  warned: 'reader',
  audited: 'server',
  depends: 'reader',
  changed: 'reader',
  'not tested': 'quiet',
  allowed: 'good',
  'not matched': 'quiet',
};

/** Shows where a result came from, such as "by no-privileged", and any guessed values it depends on. */
export const Source = (answer: RowAnswer): ComponentChildren => (
  <>
    {describeSource(answer)}
    <TextWithCode of={formatUnlessClause(answer.unless)} />
  </>
);

function describeSource({ result, by, about }: RowAnswer): string {
  if (about) return `on ${about}, for ${by}`;
  if (result === 'not tested') return by && `because ${by} refused it first`;
  return `${result === 'failed' || result === 'ignored' ? 'in' : 'by'} ${by}`;
}

export const Note = ({ text, tone = 'reader' }: { text: string; tone?: Tone }): ComponentChildren => (
  <p class="request-note" data-tone={tone}>
    <TextWithCode of={text} />
  </p>
);

/** Messages with more characters than this get a smaller font. */
const SHORT_CHARS = 90;

export const Message = ({ text }: { text: string }): ComponentChildren =>
  text && (
    <p class="request-message" data-long={text.length > SHORT_CHARS || undefined}>
      {text}
    </p>
  );
