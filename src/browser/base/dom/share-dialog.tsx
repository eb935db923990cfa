/**
 * The dialog that asks before a reader's files are shared. It lists the files, and says who can read them.
 */
import { render, type VNode } from 'preact';
import {
  type FileToConfirm,
  listOtherChangedFiles,
  type ShareMethod,
  type ShareRequest,
} from '../../../explain/sharing/confirmation.ts';
import { formatCount } from '../../../explain/wording/format-count.ts';
import './share-dialog.css';

const LABELS: Readonly<Record<ShareMethod, readonly [question: string, readers: string, button: string]>> = {
  link: ['Put your changes in a link?', 'Anyone with the link can read them.', 'Copy link'],
  embed: ['Put your settings in an embed?', 'Anyone who sees the embed can read them.', 'Copy'],
  handout: ['Hand out your changes?', 'Anyone who can open the class’s link can read them.', 'Hand out'],
  submission: ['Send your changes?', 'Your instructor can read them, and show them to the room.', 'Send'],
};

/** The most lines with possible passwords to list per file. More would be slow to draw. */
const LISTED_MAX = 200;

/**
 * Shows the dialog. Resolves to the names of the files to leave out, or to undefined if the reader cancels.
 */
export function showShareDialog(
  parcel: ShareRequest,
  files: readonly FileToConfirm[],
  leftOut: readonly string[],
): Promise<readonly string[] | undefined> {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.className = 'way-out';
  dialog.setAttribute('aria-labelledby', 'way-out');
  const [question, readers, button] = LABELS[parcel.way];
  const others = new Intl.ListFormat('en').format(listOtherChangedFiles(parcel, files));
  return new Promise((resolve) => {
    // Resolve in the click handler, not in the `close` event: Safari only writes to the clipboard during a
    // click.
    const agree = (): void => {
      dialog.close();
      resolve(Array.from(dialog.querySelectorAll<HTMLInputElement>(':checked'), ({ value }) => value));
    };
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(undefined);
    });
    render(
      <>
        <h2 id="way-out">{question}</h2>
        <p>
          {readers}
          {parcel.isCleaned && ' The values of Secrets are left out.'}
        </p>
        <section tabIndex={0} aria-label="Files">
          {files.map((file) => (
            <FileSummary
              key={file.name}
              parcel={parcel}
              file={file}
              isLeftOut={leftOut.includes(file.name)}
            />
          ))}
          {others && <p>Also included: {others}.</p>}
        </section>
        <footer>
          <button type="button" class="main-button" onClick={agree}>
            {button}
          </button>
          <button type="button" class="plain-button" autofocus onClick={() => dialog.close()}>
            Cancel
          </button>
        </footer>
      </>,
      dialog,
    );
    dialog.showModal();
  });
}

interface Props {
  readonly parcel: ShareRequest;
  readonly file: FileToConfirm;
  readonly isLeftOut: boolean;
}

function FileSummary({ parcel: { standIns = {}, isCleaned }, file, isLeftOut }: Props): VNode {
  const { name, lines, objects, passwords } = file;
  return (
    <div>
      <header>
        <h3 translate={false}>{name}</h3>
        <p>
          {formatCount(lines, 'new line')}
          {objects > 0 && `, with ${formatCount(objects, 'object')}`}
        </p>
        {name in standIns && (
          <label>
            <input type="checkbox" value={name} defaultChecked={isLeftOut} /> Leave out
            <span class="visually-hidden"> {name}</span>
          </label>
        )}
      </header>
      {passwords.length > 0 && (
        <>
          <p>
            {passwords.length === 1 ? 'This line' : 'These lines'} may hold a password, and there may be
            others:
          </p>
          <ol translate={false} class={isCleaned ? 'unnumbered' : undefined}>
            {passwords.slice(0, LISTED_MAX).map(({ number, text }) => (
              <li key={number} value={number}>
                {text}
              </li>
            ))}
          </ol>
        </>
      )}
      {passwords.length > LISTED_MAX && <p>And {formatCount(passwords.length - LISTED_MAX, 'more line')}.</p>}
    </div>
  );
}
