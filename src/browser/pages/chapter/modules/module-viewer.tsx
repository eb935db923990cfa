/** A dialog that shows the compact cluster's modules, read-only. */
import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Files } from '../../../../runtime/card-text.ts';
import { CodeText } from '../../../base/code/code-text.tsx';
import { lineClasses } from '../../../base/code/indentation.ts';
import { mount } from '../../../base/dom/mount.ts';
import type { Definition } from '../../../widgets/editor/editor.ts';
import { tokensOf } from '../../../widgets/editor/highlight.ts';
import { findDefinition, type ModulePlace, readClusterModules } from './cluster-modules.ts';

export function showModule(beside: Files, start: ModulePlace): void {
  // The reader may have clicked twice while this file was loading.
  if (document.querySelector('.module-viewer[open]')) return;
  const remove = mount(
    <ModuleViewer modules={readClusterModules(beside)} start={start} onClose={() => remove()} />,
    (host) => document.body.append(host),
  );
}

export function showDefinition(beside: Files, definition: Definition): void {
  const place = findDefinition(beside, definition);
  if (place) showModule(beside, place);
}

interface Props {
  readonly modules: Files;
  readonly start: ModulePlace;
  onClose(): void;
}

function ModuleViewer({ modules, start, onClose }: Props): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const [{ file, line }, setPlace] = useState(start);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    dialog.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'center' });
  }, []);
  const code = modules[file] ?? '';
  const lines = code.split('\n');
  return (
    <dialog
      ref={dialog}
      class="module-viewer"
      aria-label="The cluster’s code"
      closedby="any"
      onClose={onClose}
    >
      <header>
        <select
          aria-label="File"
          translate={false}
          value={file}
          onChange={({ currentTarget }) => setPlace({ file: currentTarget.value })}
        >
          {Object.keys(modules).map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
        <span>Read-only</span>
        <button type="button" class="plain-button" onClick={() => dialog.current?.close()}>
          Close
        </button>
      </header>
      <section key={file} tabIndex={0} autofocus aria-label={file}>
        <pre class="astro-code" translate={false}>
          {tokensOf(code).map((tokens, index) => [
            <span
              key={index}
              class={lineClasses(lines[index] ?? '')}
              aria-current={index + 1 === line || undefined}
            >
              <CodeText line={tokens} />
            </span>,
            '\n',
          ])}
        </pre>
      </section>
    </dialog>
  );
}
