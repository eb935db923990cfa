/** The gate for everything that takes a reader's text out of the browser: a link, a submission, a handout or a download. */
import { render, type VNode } from 'preact';
import { linesIn, type PasswordLine, passwordLines } from '../../../explain/passwords/password-lines.ts';
import { counted } from '../words/count-words.ts';
import './may-leave.css';

/** A name to show, and a text. Versions of one file can have the same name. */
export type Outgoing = readonly (readonly [name: string, text: string])[];

type Flagged = PasswordLine & { readonly name: string };

/** More lines would take the page a while to draw. */
const LISTED_MAX = 500;

/**
 * Shows the lines that may hold a password, and resolves to the reader's answer. Without such lines, it's true at once.
 * @param verb starts the question and names its button, such as "Download"
 * @param known the book's own texts or lines, which aren't asked about
 */
export async function mayLeave(
  verb: string,
  files: Outgoing,
  known: readonly string[] = [],
): Promise<boolean> {
  const lines = flaggedIn(files, known);
  if (lines.length === 0) return true;
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.className = 'may-leave';
  dialog.setAttribute('aria-labelledby', 'may-leave');
  return new Promise((resolve) => {
    // Safari only copies during a click, so the answer can't wait for the event `close`.
    const answer = (isYes: boolean): void => {
      dialog.close();
      resolve(isYes);
    };
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(false);
    });
    render(<Question verb={verb} lines={lines} answer={answer} />, dialog);
    dialog.showModal();
  });
}

/** A line that's in several versions of a file is listed once. */
export function flaggedIn(files: Outgoing, known: readonly string[] = []): Flagged[] {
  const books = linesIn(known);
  const [texts, earlier] = [new Set<string>(), new Set<string>()];
  return files.flatMap(([name, text]) => {
    if (texts.has(text)) return [];
    texts.add(text);
    const lines = passwordLines(text, books).filter((line) => !earlier.has(line.text));
    for (const line of lines) earlier.add(line.text);
    return lines.map((line) => ({ ...line, name }));
  });
}

interface QuestionProps {
  readonly verb: string;
  readonly lines: readonly Flagged[];
  answer(isYes: boolean): void;
}

function Question({ verb, lines, answer }: QuestionProps): VNode {
  const listed = lines.slice(0, LISTED_MAX);
  return (
    <>
      <h2 id="may-leave">
        {counted(lines.length, 'line')} may hold a password. {verb} anyway?
      </h2>
      <p>Everything that you added goes along, so check the rest too.</p>
      <section tabIndex={0} aria-label="Lines">
        {[...new Set(listed.map(({ name }) => name))].map((name) => (
          <div key={name} translate={false}>
            <h3>{name}</h3>
            <ol>
              {listed
                .filter((line) => line.name === name)
                .map(({ number, text }) => (
                  <li key={`${number} ${text}`} value={number}>
                    {text}
                  </li>
                ))}
            </ol>
          </div>
        ))}
        {lines.length > LISTED_MAX && <p>And {counted(lines.length - LISTED_MAX, 'more line')}.</p>}
      </section>
      <footer>
        <button type="button" class="main-button" autofocus onClick={() => answer(false)}>
          Cancel
        </button>
        <button type="button" class="plain-button" onClick={() => answer(true)}>
          {verb} anyway
        </button>
      </footer>
    </>
  );
}
