/** Shows the instructor a submission as text, without running or projecting it. */
import type { Signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { type Files, isRule, isYaml } from '../../runtime/card-text.ts';

export interface OpenedSubmission {
  readonly title: string;
  readonly note?: string;
  readonly mainFile?: string | undefined;
  readonly files: Files;
}

export function SubmissionDialog({
  reading,
}: {
  readonly reading: Signal<OpenedSubmission | undefined>;
}): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const shown = reading.value;
  useEffect(() => shown && dialog.current?.showModal(), [shown]);
  const comesFirst = (name: string): boolean => name === shown?.mainFile || isRule(name);
  const files = Object.entries(shown?.files ?? {})
    .filter(([name, text]) => !isYaml(name) || text.trim())
    .sort(([a], [b]) => Number(comesFirst(b)) - Number(comesFirst(a)));
  return (
    <dialog ref={dialog} aria-label={shown?.title} onClose={() => (reading.value = undefined)}>
      {shown && (
        <>
          <form method="dialog">
            <h2>{shown.title}</h2>
            <button type="submit">Close</button>
          </form>
          <p>{shown.note}</p>
          <div class="files">
            {files.map(([name, text]) => (
              <figure key={name}>
                <figcaption>{name}</figcaption>
                <pre tabIndex={0} translate={false}>
                  {text}
                </pre>
              </figure>
            ))}
          </div>
        </>
      )}
    </dialog>
  );
}
