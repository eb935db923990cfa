/**
 * The one model of a step's page. A pure reducer takes what the reader did and which runs have finished, and
 * decides which program the picture shows (shown-run.ts), and which of that program's runs (program-state.ts).
 */
import {
  type ProgramAction,
  type ProgramState,
  reduceProgram,
} from '../../pictures/close-ups/program-state.ts';
import {
  type PagePart,
  reduce,
  type ShownRun,
  type ShownRunAction,
} from '../../pictures/close-ups/shown-run.ts';

export interface StepState {
  readonly shown: ShownRun;
  /** The card's program, and each other section's copy of the book's. */
  readonly programs: Readonly<Partial<Record<PagePart, ProgramState>>>;
  /** The step whose picture of the card's run the reader has chosen. It may be this page's own. */
  readonly chosenStep?: number | undefined;
}

export type StepAction =
  | ShownRunAction
  | { readonly type: 'program'; readonly part: PagePart; readonly action: ProgramAction }
  | { readonly type: 'chose a step'; readonly step: number | undefined };

export function reduceStep(state: StepState, action: StepAction): StepState {
  if (action.type === 'chose a step') return { ...state, chosenStep: action.step };
  if (action.type !== 'program') return { ...state, shown: reduce(state.shown, action) };
  const before = state.programs[action.part] as ProgramState;
  const after = reduceProgram(before, action.action);
  return after === before ? state : { ...state, programs: { ...state.programs, [action.part]: after } };
}
