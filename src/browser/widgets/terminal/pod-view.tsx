/** Shows the Pod's YAML at the moment of its status, in the terminal's drawer. This module loads on demand. */
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import {
  type DocumentLine,
  type PodDocument,
  readPodDocument,
} from '../../../explain/questions/pod-document.ts';
import { nameOf } from '../../../explain/questions/run.ts';
import { type AuthoredLine, AuthoredLines } from '../../pictures/output/authored-lines.tsx';
import { toneOfRole } from '../../pictures/shapes/tone.ts';
import type { PageStore } from '../../state/run/page-store.ts';

/** Matches the fields that are shown even if "All lines" is off. */
const KEY_FIELD = /^(kind|metadata\.name|spec\.(nodeName|containers\.[^.]+\.image)|status\.(phase|podIP))$/;

interface Props {
  readonly store: PageStore;
}

export function PodView({ store }: Props): ComponentChildren {
  const moment = store.statusMoment.value;
  const [podDocument, setPodDocument] = useState<PodDocument | 'loading' | 'failed'>('loading');
  useEffect(() => {
    if (!moment?.pod) return;
    const { pod, position } = moment;
    void store.loadPictureRun().then((run) => {
      if (moment === store.statusMoment.peek())
        setPodDocument(run ? readPodDocument(run, pod, position) : 'failed');
    });
  }, [moment]);

  if (!moment?.pod) return <p class="note">This run has no Pod to show.</p>;
  if (podDocument === 'loading') return <p class="note">Loading…</p>;
  if (podDocument === 'failed')
    return <p class="note">Couldn't load the Pod. Check your connection and reload.</p>;
  if (podDocument.lines.length === 0) return <p class="note">kubectl hasn’t built the Pod yet.</p>;
  return <Document {...podDocument} name={nameOf(moment.pod)} step={moment.step} />;
}

interface DocumentProps extends PodDocument {
  readonly name: string;
  /** The step whose lines are highlighted. */
  readonly step: number;
}

function Document({ lines, file, name, step }: DocumentProps): ComponentChildren {
  const [showsAll, setShowsAll] = useState(false);
  const header = useRef<HTMLDivElement>(null);
  const shown = useMemo(() => (showsAll ? lines : shorten(lines, step)), [lines, step, showsAll]);
  // Scroll to the newest of the step's lines, which are the ones that the picture has just added.
  useLayoutEffect(() => {
    const list = header.current?.nextElementSibling;
    const newest = Math.max(...shown.map((line) => (line.step === step ? line.version : -1)));
    const row = list?.children[shown.findIndex(({ version }) => version === newest)];
    if (list && row instanceof HTMLElement) list.scrollTop = row.offsetTop - list.clientHeight / 3;
    // Compare by value, because a running cluster keeps delivering the same lines.
  }, [JSON.stringify(shown), step]);
  return (
    <>
      <div class="pod-header" ref={header}>
        <b id="pod-heading">{file ? `This step creates ${name} from ${file}` : 'Who wrote each line'}</b>
        <button type="button" aria-pressed={showsAll} onClick={() => setShowsAll(!showsAll)}>
          All lines
        </button>
      </div>
      <AuthoredLines labelId="pod-heading" lines={shown.map((line) => labelLine(line, step, file))} />
    </>
  );
}

/** Keeps the key fields, the step's and the reader's lines, and their parents. A shortened parent ends in "…". */
function shorten(lines: readonly DocumentLine[], step: number): DocumentLine[] {
  const isWithin = (line: DocumentLine, parent: DocumentLine): boolean =>
    line.path.startsWith(`${parent.path}.`);
  const wanted = lines.filter(
    (line) => line.step === step || line.author.role === 'reader' || KEY_FIELD.test(line.path),
  );
  const isNeeded = (line: DocumentLine): boolean => {
    // A list item has no line of its own, so keep its first field, which has the dash.
    const path = /^ *- \S+:/.test(line.text) ? line.path.replace(/\.[^.]*$/, '') : line.path;
    return wanted.some((each) => each === line || isWithin(each, { ...line, path }));
  };
  const omitted = lines.filter((line) => !isNeeded(line));
  return lines
    .filter(isNeeded)
    .map((line) =>
      omitted.some((each) => isWithin(each, line)) ? { ...line, text: `${line.text} …` } : line,
    );
}

function labelLine(
  { text, author, step }: DocumentLine,
  currentStep: number,
  file: string | undefined,
): AuthoredLine {
  const isNew = step === currentStep;
  const isFromFile = file !== undefined && step === 1;
  const when = isNew ? 'this step' : step && `step ${step}`;
  // Defaults are gray in the pictures, which wouldn't stand out here.
  const tone = author.role === 'defaults' ? 'server' : toneOfRole(author.role);
  return {
    text,
    author: isFromFile ? file : [author.name, when].filter(Boolean).join(', '),
    tone: isNew ? tone : 'quiet',
    isNew,
  };
}
