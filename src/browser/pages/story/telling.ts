/** The title page's state: what the story is about, the story itself, and the scene on the screen. */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { Problem } from '../../../explain/manifest/bad-input.ts';
import type { StoryInput } from '../../../explain/story/input.ts';
import { type Intervention, isLasting } from '../../../explain/story/interventions/intervention.ts';
import type { Told } from '../../../explain/story/show.ts';
import type { Story } from '../../../explain/story/story.ts';
import { builtName, exampleOf, plainPod, type SwitchName, switchNames } from './examples.ts';

/** The source of each program that's switched on. */
export type Programs = { readonly [name in SwitchName]?: string | undefined };

export interface Premise {
  readonly input: StoryInput;
  readonly programs: Programs;
  readonly interventions?: readonly Intervention[] | undefined;
}

export interface ProgramError {
  readonly trouble: 'has an error' | 'took too long';
  readonly program: SwitchName | undefined;
  readonly message: string;
  readonly line?: number | undefined;
  readonly column?: number | undefined;
}

/** A story can come with errors, because the cluster goes on if a reader's program throws. */
export interface Result {
  readonly told: Told | undefined;
  readonly errors: readonly ProgramError[];
}

export interface Sources {
  /** The two programs as the book has them. */
  readonly originals: Readonly<Record<SwitchName, string>>;
  /** Gets a story that the build has run. */
  built(name: string): Promise<Story>;
  run(premise: Premise): Promise<Result>;
}

interface Tale {
  readonly story: Story;
  readonly premise: Premise;
}

export class Telling {
  readonly originals: Sources['originals'];
  readonly #sources: Sources;
  readonly #told;
  /** A run with an intervention that only lasts while the reader stays in its scene. */
  readonly #trial = signal<(Tale & { readonly scene: string }) | undefined>(undefined);
  /** What the reader asked for last, while it runs. */
  readonly pending = signal<Premise | undefined>(undefined);
  readonly problem = signal<Problem | undefined>(undefined);
  readonly errors = signal<readonly ProgramError[]>([]);
  /** The id of a scene, or `title` or `poster`. */
  readonly scene = signal('title');
  readonly story: ReadonlySignal<Story> = computed(() => this.#told.value.story);
  /** What `story` is about. */
  readonly premise: ReadonlySignal<Premise> = computed(() => this.#told.value.premise);
  readonly #current = computed(() =>
    this.#trial.value?.scene === this.scene.value ? this.#trial.value : this.#told.value,
  );
  /** The story in the picture, and what it's about. They differ from the two above during a trial. */
  readonly shown: ReadonlySignal<Story> = computed(() => this.#current.value.story);
  readonly shownPremise: ReadonlySignal<Premise> = computed(() => this.#current.value.premise);
  /** What Back and Next go through. */
  readonly route: ReadonlySignal<readonly string[]> = computed(() => [
    'title',
    ...this.story.value.scenes.flatMap(({ id, state }) => (state === 'unreached' ? [] : id)),
    'poster',
  ]);

  /** @param story the plain Pod's */
  constructor(story: Story, sources: Sources) {
    this.#sources = sources;
    this.originals = sources.originals;
    this.#told = signal<Tale>({
      story,
      premise: { input: plainPod.input, programs: {} },
    });
    this.scene.subscribe((scene) => {
      if (scene !== this.#trial.peek()?.scene) this.#trial.value = undefined;
    });
  }

  /** Tells the story again with a change. False if that fails, and then the old story stays. */
  retell(change: Partial<Premise>): Promise<boolean> {
    const { input, programs } = this.pending.peek() ?? this.premise.peek();
    // Interventions name the nodes and containers of one input's story.
    const interventions = change.input ? undefined : this.premise.peek().interventions;
    return this.#run({ input, programs, interventions, ...change });
  }

  /** Tells the story again with these interventions in the place of the current ones. */
  async intervene(interventions: readonly Intervention[], scene = this.scene.peek()): Promise<boolean> {
    const premise = this.premise.peek();
    if (String(interventions) !== String(premise.interventions ?? []))
      return this.#run({ ...premise, interventions }, scene);
    this.pending.value = this.#trial.value = undefined;
    return true;
  }

  /** With `scene`, a story that can't go on is only a trial in that scene. */
  async #run(premise: Premise, scene?: string): Promise<boolean> {
    this.pending.value = premise;
    const { told, errors } = await this.#tell(premise).catch(
      ({ message }: Error): Result => ({ told: { problem: { message } }, errors: [] }),
    );
    if (this.pending.peek() !== premise) return false;
    batch(() => {
      this.pending.value = undefined;
      this.errors.value = errors;
      this.problem.value = told && 'problem' in told ? told.problem : undefined;
      if (!told || 'problem' in told) return;
      const tale = { story: told.story, premise };
      if (scene && (told.story.verdict?.isIntended || !premise.interventions?.every(isLasting))) {
        this.#trial.value = scene === this.scene.peek() ? { ...tale, scene } : undefined;
        return;
      }
      this.#trial.value = undefined;
      this.#told.value = tale;
      if (!this.route.peek().includes(this.scene.peek()))
        this.scene.value = this.route.peek().at(-2) ?? 'title';
    });
    return told !== undefined && 'story' in told;
  }

  /** Switches a program on with this source, or off. */
  setProgram(name: SwitchName, source: string | undefined): Promise<boolean> {
    const { programs } = this.pending.peek() ?? this.premise.peek();
    return this.retell({ programs: { ...programs, [name]: source } });
  }

  /** The name of the story if the build has run it. Then nothing has to run here. */
  builtNameOf({ input, programs, interventions = [] }: Premise): string | undefined {
    const example = exampleOf(input);
    const on = switchNames.filter((name) => programs[name] !== undefined);
    return example &&
      interventions.length === 0 &&
      on.every((name) => programs[name] === this.originals[name])
      ? builtName(example, on)
      : undefined;
  }

  async #tell(premise: Premise): Promise<Result> {
    const name = this.builtNameOf(premise);
    return name
      ? { told: { story: await this.#sources.built(name) }, errors: [] }
      : this.#sources.run(premise);
  }
}
