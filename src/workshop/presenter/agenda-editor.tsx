/** The "Edit this agenda" view: a YAML editor with error messages, a preview, and a list of the available IDs. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { downloadAs } from '../../browser/base/dom/download.ts';
import { formatCount } from '../../browser/base/words/format-count.ts';
import { OpenFileButton, YamlField } from '../../browser/widgets/editor/yaml-field.tsx';
import { totalMinutes } from '../agenda/agenda.ts';
import type { Catalog } from '../agenda/catalog.ts';
import { listPartIds, listSubjects, type Verb } from '../agenda/subjects.ts';
import type { EditableAgenda } from './editable-agenda.ts';
import { RowPreview } from './row-preview.tsx';
import type { Slideshow } from './show.ts';

export interface AgendaEditorProps {
  readonly show: Slideshow;
  readonly own: EditableAgenda;
  onClose(): void;
}

export function AgendaEditor({ show, own, onClose }: AgendaEditorProps): VNode {
  const { draft, file } = own;
  const problems = own.problems.value;
  const parsed = own.parsed.value;
  const warnings = parsed?.warnings ?? [];
  const [startLine] = useState(parsed?.firstLines[show.slide.row] ?? 1);
  const [line, setLine] = useState(startLine);
  const save = (): void => downloadAs(new Blob([draft.text.value], { type: 'text/yaml' }), `${file.id}.yaml`);
  const verdict =
    problems.length > 0
      ? `This file has ${formatCount(problems.length, 'mistake')}, so the last agenda that worked is still in use.`
      : `✓ This agenda takes ${formatCount(totalMinutes(show.agenda), 'minute')}${warnings.length > 0 ? `, and has ${formatCount(warnings.length, 'warning')}` : ''}.`;
  return (
    <section class="agenda-editor" aria-label="Edit this agenda">
      <p class="presenter-buttons">
        <button type="button" class="main-button" onClick={onClose}>
          Done
        </button>
        <button type="button" class="plain-button" onClick={save}>
          Download
        </button>
        <OpenFileButton class="plain-button" onOpen={(picked) => own.openFile(picked)} />
        {draft.undoable ? (
          <button type="button" class="plain-button" onClick={() => draft.write(draft.replacedText, 'typed')}>
            Back to the text before
          </button>
        ) : (
          draft.text.value !== file.text && (
            <button type="button" class="plain-button" onClick={() => draft.write(file.text, 'reset')}>
              Reset
            </button>
          )
        )}
        <a href="../workshop/class/#write-your-own-agenda" target="_blank" rel="noopener">
          How to write a row
        </a>
      </p>
      <YamlField
        draft={draft}
        label="The agenda’s YAML"
        status={own.openError.value || verdict}
        problems={[...problems, ...warnings]}
        startLine={startLine}
        onCursor={setLine}
      />
      <RowPreview parsed={parsed} line={line} catalog={show.catalog.value} />
      <IdReference catalog={show.catalog.value} />
    </section>
  );
}

const headings: Readonly<Record<Verb, string>> = {
  show: 'What you can show',
  ask: 'What you can ask',
  task: 'The tasks',
};

function IdReference({ catalog }: { readonly catalog: Catalog }): VNode {
  const entries = listSubjects(catalog);
  return (
    <div class="agenda-ids">
      {Object.entries(headings).map(([verb, heading]) => (
        <details key={verb}>
          <summary>{heading}</summary>
          <dl>
            {entries
              .filter((each) => each.verb === verb)
              .map(({ id, title, subject }) => (
                <div key={id}>
                  <dt>
                    <code>{`${verb}: ${id}`}</code>
                  </dt>
                  <dd>
                    <TextWithCode
                      of={subject.kind === 'task' && id.startsWith('goals/') ? subject.task.text : title}
                    />
                    {Object.entries(listPartIds(subject)).map(([field, ids]) => (
                      <p key={field}>
                        <code>{`${field}: [${ids.join(', ')}]`}</code>
                      </p>
                    ))}
                  </dd>
                </div>
              ))}
          </dl>
        </details>
      ))}
    </div>
  );
}
