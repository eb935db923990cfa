/** `<one-pod-playground>`: connects the Playground's tabs and buttons, and loads its YAML editor. */

import { browserStorage } from '../../base/dom/browser-storage.ts';
import { whileOpening } from '../../base/dom/opening.ts';
import { reveal } from '../../base/dom/reveal.ts';
import { load } from '../../base/loading/load.ts';
import { createClusterStorage } from '../../state/run/saved-cluster.ts';
import { storeOf } from '../../state/run/store-of.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { loadTerminalFiles } from '../../state/terminal/page-files.ts';
import { loadPlaygroundManifest, type PlaygroundManifest } from '../../state/terminal/playground-manifest.ts';
import type { TerminalElement } from '../../widgets/terminal/terminal-element.tsx';
import type { Experiment } from './experiments.ts';
import { emptyRun, playgroundRun } from './first-run.ts';
import { MANIFEST_NAME } from './manifest.ts';
import { connectTabs } from './tabs.ts';

export class PlaygroundElement extends HTMLElement {
  connectedCallback(): void {
    connectTabs(this.#part('[role="tablist"]'));
    // Open the TypeScript tab if the reader has saved a program here, but no YAML.
    const program = this.#part('one-pod-cell');
    const hasProgram = readMarker().texts.includes(program.dataset['file'] ?? '');
    if (!location.hash && hasProgram && !(MANIFEST_NAME in loadTerminalFiles(browserStorage())))
      reveal(program);
    const store = storeOf(this);
    const brought = loadPlaygroundManifest();
    store.setClusterSource({ firstRun: () => playgroundRun(brought) });
    // Restore the terminal's session after a reload, so that the map shows the cluster that commands will
    // use.
    if (createClusterStorage(location.pathname).read()) void whileOpening(store.open());
    void whileOpening(this.#start(brought));
  }

  async #start(brought: PlaygroundManifest | null | undefined): Promise<void> {
    const isNew = !createClusterStorage(location.pathname).read();
    await customElements.whenDefined('one-pod-terminal');
    const [terminal, { PlaygroundController }, { showManifestEditor }] = await Promise.all([
      (document.querySelector('one-pod-terminal') as TerminalElement).load(),
      load('the editor', () => import('./playground-controller.ts')),
      load('the editor', () => import('./manifest-editor.ts')),
    ]);
    const controller = new PlaygroundController(terminal, brought ?? undefined);
    this.#part('#yaml .label code').textContent = controller.name;
    showManifestEditor(controller, this.#part('.manifest'));
    addEventListener('storage', () => controller.reload());
    controller.problem.subscribe((message) => (this.#part('.problem').textContent = message));
    const onPress = (selector: string, press: (button: HTMLElement) => Promise<void>): void => {
      for (const button of document.querySelectorAll<HTMLButtonElement>(selector)) {
        button.disabled = false;
        button.addEventListener('click', () => void press(button));
      }
    };
    onPress('button.apply', () => controller.apply());
    onPress('button.start-over', () => controller.startOver(emptyRun(brought)));
    onPress('button[data-experiment]', ({ dataset }) =>
      controller.queueExperiment(dataset['experiment'] as Experiment),
    );
    if (brought === null) controller.problem.value = "Your browser didn't keep your manifest. Paste it here.";
    else if (brought && isNew) await controller.apply();
  }

  #part(selector: string): HTMLElement {
    return this.querySelector(selector) as HTMLElement;
  }
}
