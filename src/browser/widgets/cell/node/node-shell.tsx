/** A shell next to a program that needs Node.js. The program runs there, and `kubectl` and `curl` reach its cluster. */
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { rejectIfContainerLost } from '../../../../runtime/webcontainer/page-container.ts';
import { openShell } from '../../shell/shell.ts';
import type { Cell } from '../cell.ts';
import { type ServedProgram, serveProgram } from './serve-program.ts';

/** @param signal closes the shell, and ends the program */
export function NodeShell({ cell, signal }: { readonly cell: Cell; readonly signal: AbortSignal }): VNode {
  const parent = useRef<HTMLDivElement>(null);
  const [served, setServed] = useState<ServedProgram>();
  const [failure, setFailure] = useState<string>();
  const fail = (error: Error): void => setFailure(error.message);
  useEffect(() => {
    // End the page's current run, because it listens on the same ports.
    cell.store.end();
    serveProgram(cell.program, cell.store.runtimes.load, signal).then(setServed, fail);
  }, [signal]);
  useEffect(() => {
    if (served && parent.current)
      void rejectIfContainerLost(openShell(parent.current, served.container, signal)).then(
        (shell) => shell.focus(),
        fail,
      );
  }, [served]);
  return (
    <>
      <p aria-live="polite" aria-atomic="true">
        {failure ??
          (served ? (
            <>
              Try <code>kubectl run web --image nginx</code>, then <code>kubectl describe pod web</code>. To
              send a request to the API server yourself, use <code>curl {served.url}/api/v1/pods</code>. To
              leave the terminal with the keyboard, press Escape, then Tab.
            </>
          ) : (
            'The program is starting.'
          ))}
      </p>
      {served && <div ref={parent} class="shell" />}
    </>
  );
}
