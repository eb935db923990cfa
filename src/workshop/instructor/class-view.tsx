/**
 * The instructor's Results tab: who has solved what, the submitted code, and the form for hiding steps. At
 * build time, it's rendered without `instructor`, and explains how to start a class.
 */
import type { VNode } from 'preact';
import { ButtonsWithDeleteAll } from '../../browser/base/dom/delete-all.tsx';
import { pageLesson } from '../client/lesson.ts';
import { ChoiceForm } from './choice-form.tsx';
import { CustomVotes } from './custom-votes.tsx';
import type { ClassState, Instructor } from './instructor.ts';
import { buildColumnGroups } from './results.ts';
import { ResultsTable } from './results-table.tsx';
import { RoomCode } from './room-code.tsx';

const GUIDE = '../workshop/class/';

export function ClassView({ instructor }: { readonly instructor?: Instructor | undefined }): VNode {
  const state = instructor?.state.value;
  const address = instructor?.address.value;
  return (
    <div class="class-results">
      <header>
        <h1>Results</h1>
        <p data-part="status" aria-live="polite" aria-atomic="true">
          {instructor?.status}
        </p>
        {address && (
          <p data-part="address">
            To join, open <b>{address}</b>
          </p>
        )}
      </header>
      {instructor && state ? <RunningClass instructor={instructor} {...state} /> : <HowToStart />}
    </div>
  );
}

const HowToStart = (): VNode => (
  <div data-part="how">
    <p>
      If you teach a workshop, this tab shows you who has solved what, and ranks the scheduler plugins that
      they send you. First, <a href={GUIDE}>start a class</a> on your laptop, from the workshop pack or the
      package:
    </p>
    <pre>
      <code>{'node serve.mjs --class\nnpx --no-install one-pod book --class'}</code>
    </pre>
    <p>
      The server prints two addresses. The one with the secret key is yours: open it in your browser, and
      don’t share it. The other one is for everyone else.
    </p>
  </div>
);

function RunningClass({ instructor, ...state }: ClassState & { readonly instructor: Instructor }): VNode {
  const { plan, participants, submissions } = state;
  const handedOut = pageLesson().value?.handouts.map(({ solves, task }) => solves ?? task) ?? [];
  const assigned = [...handedOut, ...submissions.map(({ task }) => task)];
  return (
    <div data-part="view">
      {plan.problems.length > 0 && (
        <div data-part="problems" role="alert">
          <p>
            Some of your mystery files have a problem. Fix them and save, and the class gets the new version.
          </p>
          <ul role="list">
            {plan.problems.map((problem) => (
              <li key={problem}>{problem}</li>
            ))}
          </ul>
        </div>
      )}
      <section data-part="results" tabIndex={0} aria-label="Solved exercises and mysteries">
        <ResultsTable
          groups={buildColumnGroups(plan, participants, assigned)}
          rows={instructor.contestRows}
          round={instructor.ranking.round}
          {...state}
        />
      </section>
      <p class="label">
        <span class="solved">✓</span> solved. <span class="trying">?</span> sent code that doesn’t solve it
        yet. <span class="helped">S</span> opened the solution before solving it.{' '}
        <span class="helped">✕</span> first gave a wrong answer. A task gets a column when you set it, or with
        its first result.
      </p>
      <ButtonsWithDeleteAll
        warning="This deletes all names, results, votes, submitted code and handouts on this computer. Participants keep their own work, and your choice below stays."
        onDelete={() => instructor.deleteAll()}
      >
        <button type="button" onClick={() => instructor.download('participants.csv', 'csv')}>
          Export as CSV
        </button>
        <button type="button" onClick={() => instructor.download('backup', 'sqlite')}>
          Download a backup
        </button>
      </ButtonsWithDeleteAll>
      {plan.customVotes.length > 0 && <CustomVotes questions={plan.customVotes} />}
      <RoomCode instructor={instructor} {...state} />
      <h2>What the class sees</h2>
      <p class="explanation">
        Uncheck what you won’t cover, and it disappears from everyone’s contents and lists. To{' '}
        <a href={`${GUIDE}#your-mysteries`}>add your own mystery</a>, save it in the folder{' '}
        <code>mysteries</code>.
      </p>
      <p data-part="saved" aria-live="polite" aria-atomic="true">
        {instructor.savingStatus}
      </p>
      <ChoiceForm
        plan={plan}
        choice={instructor.unsavedChoice.value ?? plan.choice}
        onChoose={(choice) => instructor.choose(choice)}
      />
    </div>
  );
}
