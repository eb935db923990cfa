/** The "Edit this agenda" view: a YAML editor with error messages, a preview, and a list of the available IDs. */
import type { EditorView } from '@codemirror/view';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { UndoButton } from '../../browser/widgets/editor/undo-button.tsx';
import { OpenFileButton, YamlField } from '../../browser/widgets/editor/yaml-field.tsx';
import { formatCount } from '../../explain/wording/format-count.ts';
import { totalMinutes } from '../agenda/agenda.ts';
import type { Catalog } from '../agenda/catalog.ts';
import { IMAGE_MB_MAX } from '../agenda/image-file.ts';
import { listPartIds, listSubjects, type Verb } from '../agenda/subjects.ts';
import { addImages, downloadAgenda, listPastedFiles, openFiles } from './agenda-files.ts';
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
  const editorRef = useRef<EditorView | undefined>(undefined);
  /** Runs an action on files, and shows its message or its error. */
  const report = async (action: (editor: EditorView) => string | Promise<string>): Promise<void> => {
    try {
      own.fileMessage.value = await action(editorRef.current as EditorView);
    } catch (error) {
      own.fileMessage.value = `${(error as Error).message} Your agenda hasn’t changed.`;
    }
  };
  const open = (files: readonly File[]): Promise<void> => report((editor) => openFiles(own, editor, files));
  const paste = (event: ClipboardEvent): void => {
    const files = event.clipboardData ? listPastedFiles(event.clipboardData) : [];
    if (files.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    void open(files);
  };
  const dropped = own.dropped.value;
  useLayoutEffect(() => {
    if (!dropped) return;
    own.dropped.value = undefined;
    const editor = editorRef.current as EditorView;
    if (dropped.point) editor.dispatch({ selection: { anchor: editor.posAtCoords(dropped.point, false) } });
    void open(dropped.files);
  });
  const verdict =
    problems.length > 0
      ? `This file has ${formatCount(problems.length, 'mistake')}, so the last agenda that worked is still in use.`
      : `✓ This agenda takes ${formatCount(totalMinutes(show.agenda), 'minute')}${warnings.length > 0 ? `, and has ${formatCount(warnings.length, 'warning')}` : ''}.`;
  return (
    <section class="agenda-editor" aria-label="Edit this agenda" onPasteCapture={paste}>
      <p class="presenter-buttons">
        <button type="button" class="main-button" onClick={onClose}>
          Done
        </button>
        <button type="button" class="plain-button" onClick={() => report(() => downloadAgenda(own))}>
          Download
        </button>
        <OpenFileButton
          class="plain-button"
          accept=".yaml,.yml,.txt,.zip"
          onOpen={(picked) => open([picked])}
        />
        <OpenFileButton
          class="plain-button"
          label={`Add an image (up to ${IMAGE_MB_MAX} MB)`}
          accept=".png,.jpg,.jpeg,.svg"
          onOpen={(picked) => report((editor) => addImages(own, editor, [picked]))}
        />
        {draft.text.value !== file.text && (
          <button type="button" class="plain-button" onClick={() => draft.replace('reset', file.text)}>
            Reset
          </button>
        )}
        <UndoButton draft={draft} class="plain-button" />
        <a href="../workshop/class/#write-your-own-agenda" target="_blank" rel="noopener">
          How to write a row
        </a>
      </p>
      <YamlField
        draft={draft}
        label="The agenda’s YAML"
        status={own.fileMessage.value || verdict}
        problems={[...problems, ...warnings]}
        startLine={startLine}
        editorRef={editorRef}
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
