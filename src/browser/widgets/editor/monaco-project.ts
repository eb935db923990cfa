/** The files that Monaco's TypeScript knows: the engine's declarations, an editor's file, and the rest of its card. */
import * as monaco from 'monaco-editor/editor.js';
import * as typescript from 'monaco-editor/languages/features/typescript/register.js';
import type { Files } from '../../../runtime/card-text.ts';
import { ENGINE_IMPORTS } from '../../../runtime/link/engine-import.ts';
import type { EditorOptions, FileProblem } from './editor.ts';
import { programGlobals } from './program-globals.ts';

typescript.typescriptDefaults.setCompilerOptions({
  target: typescript.ScriptTarget.ESNext,
  module: typescript.ModuleKind.ESNext,
  moduleResolution: typescript.ModuleResolutionKind.NodeJs,
  moduleDetection: 3, // "force": a file without imports keeps its names to itself.
  lib: ['esnext'],
  strict: true,
  exactOptionalPropertyTypes: true,
  allowNonTsExtensions: true,
  allowImportingTsExtensions: true,
  allowSyntheticDefaultImports: true,
  baseUrl: 'file:///',
  paths: Object.fromEntries(
    ENGINE_IMPORTS.flatMap((name) => [name, `${name}/*`]).map((path) => [path, ['engine/index.d.ts']]),
  ),
});
typescript.typescriptDefaults.setEagerModelSync(true);
typescript.typescriptDefaults.addExtraLib(programGlobals, 'file:///program-globals.d.ts');

export function addEngineTypes(declarations: Files): void {
  for (const [path, text] of Object.entries(declarations))
    typescript.typescriptDefaults.addExtraLib(text, `file:///engine/${path}`);
}

/**
 * The delay before type-checking the other tabs. It's a little longer than Monaco's delay for the open file.
 */
const PAUSE_MS = 600;

let projects = 0;

/**
 * One editor's TypeScript project. Each gets its own virtual folder with copies of the other tabs, so that
 * file names can't collide.
 */
export class MonacoProject {
  readonly model: monaco.editor.ITextModel;
  readonly #root = `file:///cards/${++projects}/`;
  readonly #folder: string;
  readonly #options: EditorOptions;
  /** The other files that are registered with TypeScript, by URI. */
  readonly #copies = new Map<string, monaco.IDisposable>();
  readonly #markerListener = monaco.editor.onDidChangeMarkers(() => this.#report());
  readonly #opener = monaco.editor.registerEditorOpener({
    openCodeEditor: (_editor, uri, place) => this.#openDefinition(uri.toString(), place),
  });
  #tabs: Files = {};
  #problemInTabs: FileProblem | undefined;
  #pause: ReturnType<typeof setTimeout> | undefined;

  constructor(options: EditorOptions) {
    const { file, value, beside = {} } = (this.#options = options);
    this.#folder = this.#root + file.replace(/[^/]*$/, '');
    for (const [path, text] of Object.entries(beside))
      if (path !== file && path.endsWith('.ts')) this.#setFile(this.#root + path, text);
    this.model = monaco.editor.createModel(value, 'typescript', monaco.Uri.parse(this.#root + file));
    this.model.onDidChangeContent(({ changes }) => this.#dropEditedProblems(changes));
  }

  /**
   * Updates the other tabs' contents, and type-checks them after a delay, because a change in the open file
   * can break them.
   */
  setOtherTabs(tabs: Files): void {
    for (const name of Object.keys({ ...this.#tabs, ...tabs }))
      if (tabs[name] !== this.#tabs[name]) this.#setFile(this.#folder + name, tabs[name]);
    this.#tabs = tabs;
    clearTimeout(this.#pause);
    this.#pause = setTimeout(() => this.#check(tabs).catch(console.warn), PAUSE_MS);
  }

  dispose(): void {
    clearTimeout(this.#pause);
    this.#markerListener.dispose();
    this.#opener.dispose();
    for (const address of this.#copies.keys()) this.#setFile(address, undefined);
    this.model.dispose();
  }

  /**
   * Clears the error markers as soon as an edit touches one, because the next type check can take seconds.
   */
  #dropEditedProblems(changes: readonly { readonly range: monaco.IRange }[]): void {
    const isEdited = monaco.editor
      .getModelMarkers({ resource: this.model.uri, owner: 'typescript' })
      .some((marker) => changes.some(({ range }) => monaco.Range.areIntersectingOrTouching(marker, range)));
    if (isEdited) monaco.editor.setModelMarkers(this.model, 'typescript', []);
  }

  /** Passes a definition to the card if it's in another of this project's files, and returns whether it did. */
  #openDefinition(address: string, place: monaco.IRange | monaco.IPosition | undefined): boolean {
    const { onDefinition } = this.#options;
    if (!onDefinition || !place || !this.#copies.has(address)) return false;
    const line = 'lineNumber' in place ? place.lineNumber : place.startLineNumber;
    onDefinition({ path: address.slice(this.#root.length), line });
    return true;
  }

  #setFile(address: string, text: string | undefined): void {
    // Dispose of any stale model. Monaco creates one for a file that an error refers to, and would prefer it
    // to the new text.
    monaco.editor.getModel(monaco.Uri.parse(address))?.dispose();
    this.#copies.get(address)?.dispose();
    if (text !== undefined)
      this.#copies.set(address, typescript.typescriptDefaults.addExtraLib(text, address));
  }

  async #check(tabs: Files): Promise<void> {
    let problem: FileProblem | undefined;
    for (const [file, text] of Object.entries(tabs)) problem ??= await this.#problemIn(file, text);
    if (tabs !== this.#tabs) return;
    this.#problemInTabs = problem;
    this.#report();
  }

  async #problemIn(file: string, text: string): Promise<FileProblem | undefined> {
    const worker = await (await typescript.getTypeScriptWorker())(this.model.uri);
    const [first] = await worker.getSemanticDiagnostics(this.#folder + file);
    if (!first) return undefined;
    const before = text.slice(0, first.start).split('\n');
    const message = innermostMessage(first.messageText);
    return { file, line: before.length, column: (before.at(-1)?.length ?? 0) + 1, message };
  }

  #report(): void {
    const firstError = monaco.editor
      .getModelMarkers({ resource: this.model.uri, owner: 'typescript' })
      .find(({ severity }) => severity === monaco.MarkerSeverity.Error);
    const file = this.#options.file.replace(/.*\//, '');
    const problem = firstError
      ? {
          file,
          line: firstError.startLineNumber,
          column: firstError.startColumn,
          message: firstError.message,
        }
      : this.#problemInTabs;
    this.#options.onTypeProblem?.(
      problem && { ...problem, message: problem.message.replaceAll(this.#folder, './') },
    );
  }
}

/** Returns the innermost message of a TypeScript diagnostic chain, which names the cause. */
const innermostMessage = (message: typescript.Diagnostic['messageText']): string =>
  typeof message === 'string' ? message : innermostMessage(message.next?.[0] ?? message.messageText);
