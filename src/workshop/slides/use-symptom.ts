/** Gets the symptom for a task's slide. A mystery has to run first, because the class server runs no code. */
import { useEffect, useState } from 'preact/hooks';
import { load } from '../../browser/base/loading/load.ts';
import { APPROVED } from '../../browser/state/run/run.ts';
import { MYSTERY_TIMEOUT_MS } from '../../extras/mysteries/core/limits.ts';
import type { MysteryVariant } from '../../extras/mysteries/core/variant.ts';
import type { CatalogTask } from '../agenda/catalog.ts';
import { createSlideStore } from './slide-store.ts';

/** How many lines fit below a mystery's story. */
const LINES_MAX = 9;

export function useSymptom({ symptom, mystery }: CatalogTask): string | undefined {
  const [result, setResult] = useState<{ readonly mystery: MysteryVariant; readonly text: string }>();
  useEffect(() => {
    if (mystery) runMystery(mystery).then((text) => setResult({ mystery, text }), console.warn);
  }, [mystery]);
  return mystery && result?.mystery === mystery ? result.text : symptom;
}

async function runMystery(mystery: MysteryVariant): Promise<string> {
  const { buildMysteryProgram, parseTranscript } = await load(
    'the symptom',
    () => import('../../extras/mysteries/core/program.ts'),
  );
  // A mystery is data, so it needs no consent.
  const { status, outputs } = await createSlideStore().runner.run({
    program: buildMysteryProgram(mystery),
    purpose: 'test',
    origin: APPROVED,
    timeoutMs: MYSTERY_TIMEOUT_MS,
  });
  // If the setup fails, the slide has no symptom, and the mystery's page has the error.
  const commands = status === 'done' ? parseTranscript(outputs) : [];
  const lines = commands.flatMap(({ line, output }) => `$ ${line}\n${output}`.trimEnd().split('\n'));
  return (lines.length > LINES_MAX ? [...lines.slice(0, LINES_MAX - 1), '…'] : lines).join('\n');
}
