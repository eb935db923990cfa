/** Starts an agenda from its first slide, and asks first if that would reset a running class. */
import { render } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import type { Slideshow } from './show.ts';
import './start-agenda.css';

/** Resolves to false if the instructor chose to stay in the running class. */
export async function startAgenda(show: Slideshow, id: string): Promise<boolean> {
  if (show.state.clock && !(await confirmReset(show, id))) return false;
  show.start(id);
  return true;
}

function confirmReset(show: Slideshow, id: string): Promise<boolean> {
  const action = id === show.file.id ? 'Start over' : 'Switch agendas';
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.className = 'start-agenda';
  dialog.setAttribute('aria-label', `${action}?`);
  render(
    <form method="dialog">
      <h2>{action}?</h2>
      <p>
        Your class is at{' '}
        <b>
          <TextWithCode of={show.row.title} />
        </b>
      </p>
      <p>
        The room would go to the first slide, and the clock and hints would reset. Votes and results stay.
      </p>
      <button type="submit" class="main-button">
        Keep my place
      </button>
      <button type="submit" class="plain-button" value="reset">
        {action}
      </button>
    </form>,
    dialog,
  );
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue === 'reset');
    });
  });
}
