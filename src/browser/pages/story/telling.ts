/** The title page's state: what the story is about, the story itself, and the scene on the screen. */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { Problem } from '../../../programs/manifest/bad-input.ts';
import type { StoryInput } from '../../../programs/story/input.ts';
import type { Told } from '../../../programs/story/show.ts';
import type { Story } from '../../../programs/story/story.ts';
import { builtName, exampleOf, plainPod, type SwitchName, switchNames } from './examples.ts';

/** The source of each program that's switched on. */
export type Programs = { readonly [name in SwitchName]?: string | undefined };

export interface Premise {
  readonly input: StoryInput;
  readonly programs: Programs;
}

export interface ProgramError {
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

export class Telling {
  readonly originals: Sources['originals'];
  readonly #sources: Sources;
  readonly #told;
  /** What the reader asked for last, while it runs. */
  readonly pending = signal<Premise | undefined>(undefined);
  readonly problem = signal<Problem | undefined>(undefined);
  readonly errors = signal<readonly ProgramError[]>([]);
  /** The id of a scene, or `title` or `poster`. */
  readonly scene = signal('title');
  readonly story: ReadonlySignal<Story> = computed(() => this.#told.value.story);
  /** What `story` is about. */
  readonly premise: ReadonlySignal<Premise> = computed(() => this.#told.value.premise);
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
    this.#told = signal<{ story: Story; premise: Premise }>({
      story,
      premise: { input: plainPod.input, programs: {} },
    });
  }

  /** Tells the story again with a change. False if that fails, and then the old story stays. */
  async retell(change: Partial<Premise>): Promise<boolean> {
    const premise = { ...(this.pending.peek() ?? this.premise.peek()), ...change };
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
      this.#told.value = { story: told.story, premise };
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
  builtNameOf({ input, programs }: Premise): string | undefined {
    const example = exampleOf(input);
    const on = switchNames.filter((name) => programs[name] !== undefined);
    return example && on.every((name) => programs[name] === this.originals[name])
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
