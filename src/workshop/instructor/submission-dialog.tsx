/** Shows the instructor a submission as text, with its changes marked, without running or projecting it. */
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { isRule, isYaml } from '../../runtime/card-text.ts';
import { ChangedFile } from '../participant/changed-file.tsx';
import { chapterOfCard } from '../protocol/chapter-cards.ts';
import type { Instructor } from './instructor.ts';
import { SendAnswer } from './send-answer.tsx';

export function SubmissionDialog({ instructor }: { readonly instructor: Instructor }): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const shown = instructor.openedSubmission.value;
  useEffect(() => {
    if (!shown) return;
    dialog.current?.showModal();
    for (const file of dialog.current?.querySelectorAll('pre') ?? [])
      file.scrollTop = (file.querySelector<HTMLElement>('ins, del')?.offsetTop ?? 0) - file.clientHeight / 3;
  }, [shown]);
  const { submission, answer, files = {}, originals = files } = shown ?? {};
  // Changed files come first, and then the file that the card is about.
  const rank = (name: string): number =>
    2 * Number(files[name] !== originals[name]) +
    Number(name === chapterOfCard(submission?.cell)?.file || isRule(name));
  const { hiddenFiles } =
    instructor.state.value?.plan.cards.find(({ cell }) => cell === submission?.cell) ?? {};
  const names = Object.keys(files)
    .filter((name) => !hiddenFiles?.includes(name) || files[name] !== originals[name])
    .filter((name) => !isYaml(name) || files[name]?.trim())
    .sort((a, b) => rank(b) - rank(a));
  return (
    <dialog
      ref={dialog}
      aria-label={shown?.title}
      onClose={() => (instructor.openedSubmission.value = undefined)}
    >
      {shown && (
        <>
          <form method="dialog">
            <h2>{shown.title}</h2>
            <button type="submit">Close</button>
          </form>
          <p>
            {answer && <b>{answer.title.replace(/(?<!\?)$/, '.')} </b>}
            {shown.error ?? submission?.verdict}
          </p>
          {answer && submission && <SendAnswer instructor={instructor} task={answer.id} to={submission} />}
          <div class="files">
            {names.map((name) => (
              <ChangedFile key={name} name={name} before={originals[name] ?? ''} after={files[name] ?? ''} />
            ))}
          </div>
        </>
      )}
    </dialog>
  );
}
