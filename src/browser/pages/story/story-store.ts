/** The title page's state: the story's inputs, the story that they produced, and the current scene. */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { InputProblem } from '../../../explain/manifest/bad-input.ts';
import type { StoryInput } from '../../../explain/story/input.ts';
import { type Intervention, isLasting } from '../../../explain/story/interventions/intervention.ts';
import type { StoryResult } from '../../../explain/story/show.ts';
import type { Story } from '../../../explain/story/story.ts';
import { exampleOf, plainPod, prebuiltStoryName, type SwitchName, switchNames } from './examples.ts';

/** The source code of the webhook and the scoring plugin. Each is undefined while it's switched off. */
export type StoryPrograms = { readonly [name in SwitchName]?: string | undefined };

/**
 * Everything that determines a story: the command or manifest, the reader's code, and their interventions
 * (actions on the cluster, such as stopping the scheduler).
 */
export interface Premise {
  readonly input: StoryInput;
  readonly programs: StoryPrograms;
  readonly interventions?: readonly Intervention[] | undefined;
}

export interface ProgramError {
  readonly summary: 'has an error' | 'took too long';
  readonly program: SwitchName | undefined;
  readonly message: string;
  readonly line?: number | undefined;
  readonly column?: number | undefined;
}

/**
 * The result of running a story. It can have both a story and errors, because the cluster keeps going if a
 * reader's program throws.
 */
export interface StoryRunResult {
  readonly output: StoryResult | undefined;
  readonly errors: readonly ProgramError[];
}

export interface StorySources {
  /** The book's source code for the webhook and the plugin. */
  readonly originals: Readonly<Record<SwitchName, string>>;
  /** Fetches a story that was generated at build time. */
  fetchPrebuilt(name: string): Promise<Story>;
  run(premise: Premise): Promise<StoryRunResult>;
}

interface StoryRun {
  readonly story: Story;
  readonly premise: Premise;
}

export class StoryStore {
  readonly originals: StorySources['originals'];
  readonly #sources: StorySources;
  readonly #lastingRun;
  /** A run with an intervention that only lasts while the reader stays in its scene. */
  readonly #temporaryRun = signal<(StoryRun & { readonly scene: string }) | undefined>(undefined);
  /** The inputs of the most recently requested run, until that run ends. */
  readonly pending = signal<Premise | undefined>(undefined);
  readonly problem = signal<InputProblem | undefined>(undefined);
  readonly errors = signal<readonly ProgramError[]>([]);
  /** The current scene's id, or `title` or `poster`. */
  readonly scene = signal('title');
  readonly story: ReadonlySignal<Story> = computed(() => this.#lastingRun.value.story);
  /** The inputs that produced `story`. */
  readonly premise: ReadonlySignal<Premise> = computed(() => this.#lastingRun.value.premise);
  readonly #current = computed(() =>
    this.#temporaryRun.value?.scene === this.scene.value ? this.#temporaryRun.value : this.#lastingRun.value,
  );
  /**
   * The story in the picture. It differs from `story` while an intervention applies only to the current
   * scene.
   */
  readonly shown: ReadonlySignal<Story> = computed(() => this.#current.value.story);
  readonly shownPremise: ReadonlySignal<Premise> = computed(() => this.#current.value.premise);
  /** The ids of the scenes that Back and Next step through, in order. */
  readonly route: ReadonlySignal<readonly string[]> = computed(() => [
    'title',
    ...this.story.value.scenes.flatMap(({ id, state }) => (state === 'unreached' ? [] : id)),
    'poster',
  ]);

  /** @param story The prebuilt story of the `plainPod` example, which is shown first. */
  constructor(story: Story, sources: StorySources) {
    this.#sources = sources;
    this.originals = sources.originals;
    this.#lastingRun = signal<StoryRun>({
      story,
      premise: { input: plainPod.input, programs: {} },
    });
    this.scene.subscribe((scene) => {
      if (scene !== this.#temporaryRun.peek()?.scene) this.#temporaryRun.value = undefined;
    });
  }

  /**
   * Reruns the story with some inputs changed. Returns false, and keeps the old story, if the run fails or is
   * superseded.
   */
  rerun(change: Partial<Premise>): Promise<boolean> {
    const { input, programs } = this.pending.peek() ?? this.premise.peek();
    // A new input drops the interventions, because they name nodes and containers of the old one.
    const interventions = change.input ? undefined : this.premise.peek().interventions;
    return this.#run({ input, programs, interventions, ...change });
  }

  /** Reruns the story with `interventions` instead of the current ones. */
  async intervene(interventions: readonly Intervention[], scene = this.scene.peek()): Promise<boolean> {
    const premise = this.premise.peek();
    if (String(interventions) !== String(premise.interventions ?? []))
      return this.#run({ ...premise, interventions }, scene);
    this.pending.value = this.#temporaryRun.value = undefined;
    return true;
  }

  /**
   * Runs a story and stores the result. If `scene` is given and the interventions are temporary or stop the
   * run, the result is only shown in that scene.
   */
  async #run(premise: Premise, scene?: string): Promise<boolean> {
    this.pending.value = premise;
    const { output, errors } = await this.#fetchOrRun(premise).catch(
      ({ message }: Error): StoryRunResult => ({ output: { problem: { message } }, errors: [] }),
    );
    if (this.pending.peek() !== premise) return false;
    batch(() => {
      this.pending.value = undefined;
      this.errors.value = errors;
      this.problem.value = output && 'problem' in output ? output.problem : undefined;
      if (!output || 'problem' in output) return;
      const run = { story: output.story, premise };
      if (scene && (output.story.verdict?.isIntended || !premise.interventions?.every(isLasting))) {
        this.#temporaryRun.value = scene === this.scene.peek() ? { ...run, scene } : undefined;
        return;
      }
      this.#temporaryRun.value = undefined;
      this.#lastingRun.value = run;
      if (!this.route.peek().includes(this.scene.peek()))
        this.scene.value = this.route.peek().at(-2) ?? 'title';
    });
    return output !== undefined && 'story' in output;
  }

  /** Reruns the story with the webhook or plugin set to `source`, or switched off if that's undefined. */
  setProgram(name: SwitchName, source: string | undefined): Promise<boolean> {
    const { programs } = this.pending.peek() ?? this.premise.peek();
    return this.rerun({ programs: { ...programs, [name]: source } });
  }

  /**
   * Returns the name of the prebuilt story for these inputs, or undefined if it has to run in the browser.
   */
  prebuiltNameOf({ input, programs, interventions = [] }: Premise): string | undefined {
    const example = exampleOf(input);
    const on = switchNames.filter((name) => programs[name] !== undefined);
    return example &&
      interventions.length === 0 &&
      on.every((name) => programs[name] === this.originals[name])
      ? prebuiltStoryName(example, on)
      : undefined;
  }

  async #fetchOrRun(premise: Premise): Promise<StoryRunResult> {
    const name = this.prebuiltNameOf(premise);
    return name
      ? { output: { story: await this.#sources.fetchPrebuilt(name) }, errors: [] }
      : this.#sources.run(premise);
  }
}
