/**
 * Groups the pages' modules into chunks. By default, the bundler makes a chunk of almost every shared module,
 * and each of those takes a request and compresses badly.
 */
import type { CodeSplittingGroup } from 'rolldown';

/**
 * Each group becomes one chunk, with these files and any of their imports that no earlier group has.
 *
 * A page that needs one module of a group downloads and runs all of them. So list widely shared modules
 * first, and don't list a module that changes the page on import. tests/e2e/bytes.spec.ts has the size
 * limits.
 */
export const filesByGroup: Readonly<Record<string, readonly string[]>> = {
  base: [
    'browser/base/dom/browser-storage.ts',
    'browser/base/dom/close-when-left.ts',
    'browser/base/dom/copy-text.ts',
    'browser/base/dom/fetch-json.ts',
    'browser/base/dom/first-interaction.ts',
    'browser/base/dom/narrow.ts',
    'browser/base/dom/opening.ts',
    'browser/base/dom/page-address.ts',
    'browser/base/dom/short-hash.ts',
    'browser/base/dom/has-class.ts',
    'browser/state/saved-work/other-port.ts',
    'browser/state/saved-work/used-solutions.ts',
    'browser/widgets/offline/public-host.ts',
    'engine/sim/memoized.ts',
    'runtime/card-text.ts',
    'runtime/format-time.ts',
  ],
  store: [
    'browser/state/run/store-of.ts',
    'browser/widgets/cell/source.ts',
    'browser/widgets/close-up/book-request.ts',
    'browser/widgets/close-up/warm-program.ts',
    'explain/workbenches.ts',
  ],
  draft: ['browser/state/saved-work/draft.ts'],
  card: ['browser/widgets/cell/cell-element.tsx'],
  // Every card loads the scanner before its first run, so it mustn't share a chunk with a step's picture.
  scanner: ['runtime/needs-node.ts', 'runtime/parse-card.ts'],
  helpers: [
    'browser/base/dom/announce.ts',
    'browser/base/words/format-count.ts',
    'browser/pictures/output/whole-words.tsx',
    'browser/state/change/renamed-pod.ts',
    'engine/userland/unsimulated.ts',
    'explain/questions/run.ts',
    'explain/why/pods.ts',
    'explain/words.ts',
    'runtime/errors/frozen-write.ts',
    'runtime/sandbox/node/module-names.ts',
  ],
  result: ['browser/widgets/cell/explain.ts', 'browser/widgets/cell/result.tsx'],
  progress: ['browser/state/saved-work/note-progress.ts', 'browser/widgets/reading/steps-read.ts'],
  questions: [
    'browser/pictures/close-ups/stop-events.ts',
    'explain/questions/containers.ts',
    'explain/questions/pod-state.ts',
    'explain/questions/requests.ts',
    'explain/questions/versions.ts',
  ],
  shapes: [
    'browser/base/dom/use-size.ts',
    'browser/pictures/clock/clock-bar.tsx',
    'browser/pictures/clock/clock.ts',
    'browser/pictures/shapes/buildings.tsx',
    'browser/pictures/shapes/document.tsx',
    'browser/pictures/shapes/process.tsx',
    'browser/pictures/shapes/watcher.tsx',
    'explain/why/messages/refusals.ts',
  ],
  things: [
    'browser/pictures/close-ups/kit/components.tsx',
    'browser/pictures/close-ups/kit/basic-shapes.tsx',
  ],
  places: [
    'browser/pictures/close-ups/load-close-up.ts',
    'browser/pictures/close-ups/places/command.ts',
    'browser/pictures/close-ups/places/lines.ts',
    'browser/pictures/close-ups/places/literal.ts',
    'browser/pictures/close-ups/settings.ts',
    'browser/widgets/close-up/unlisted-functions.ts',
  ],
  kit: [
    'browser/pictures/close-ups/close-up.ts',
    'browser/pictures/close-ups/kit/controls.tsx',
    'browser/pictures/close-ups/kit/openable.tsx',
  ],
  stage: [
    'browser/pictures/close-ups/playback.ts',
    'browser/pictures/close-ups/scene.ts',
    'browser/pictures/close-ups/stage.tsx',
  ],
  'close-up': [
    'browser/pictures/close-ups/close-up-state.ts',
    'browser/pictures/close-ups/early-presses.ts',
    'browser/pictures/close-ups/live-close-up.tsx',
  ],
  container: [
    'runtime/webcontainer/install-packages.ts',
    'runtime/webcontainer/page-container.ts',
    'runtime/webcontainer/webcontainer.ts',
  ],
  encoding: [
    'engine/api/encoding/sha256.ts',
    'engine/api/encoding/utf8.ts',
    'engine/api/encoding/yaml.ts',
    'engine/api/selectors.ts',
    'engine/display/date-words.ts',
  ],
  scheduling: [
    'browser/pictures/close-ups/steps/scheduling/cpu.ts',
    'browser/pictures/close-ups/steps/scheduling/skipped.ts',
    'explain/questions/scheduling.ts',
  ],
  comparison: ['engine/workbench/comparison/figures.ts', 'explain/questions/comparison.ts'],
  changes: [
    'browser/base/words/describe-api-error.ts',
    'browser/base/words/describe-refusals.ts',
    'explain/questions/generated-names.ts',
    'browser/state/change/output-changes.ts',
    'browser/state/change/output-lines.ts',
    'browser/state/change/timing-noise.ts',
    'browser/state/change/sentence.ts',
  ],
  prompt: [
    'browser/state/terminal/container-input.ts',
    'browser/state/terminal/page-files.ts',
    'browser/state/terminal/watch-frames.ts',
    'engine/kubectl/command-line/shell-words.ts',
  ],
  'owning-card': ['browser/state/saved-work/owning-card.ts', 'browser/state/saved-work/persistence.ts'],
  // The slides' images also use idb, which would otherwise cost each step another request.
  'page-work': ['browser/state/saved-work/page-work.ts'],
};

/** Matches Preact and Vite's preload helper. Every page needs them, so they go in the first group. */
const LIBRARIES = /preload-helper|node_modules\/@?preact\//;

const fileGroups: CodeSplittingGroup[] = Object.entries(filesByGroup).map(([name, files]) => ({
  name,
  test(id) {
    const path = id.replaceAll('\\', '/');
    return LIBRARIES.test(path) || files.some((file) => path.endsWith(`/src/${file}`));
  },
}));

export const scriptGroups: CodeSplittingGroup[] = [
  // The Playground's YAML editor opens with Lezer's runtime, and doesn't need the scanner's grammar.
  { name: 'lezer', test: /@lezer[\\/](?:common|highlight|lr)[\\/]/ },
  ...fileGroups,
];
