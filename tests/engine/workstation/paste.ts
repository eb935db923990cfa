import { Cluster } from '#engine';
import { PageFiles } from '../../../src/browser/state/terminal/page-files.ts';
import { readPasted } from '../../browser/state/terminal/read-pasted.ts';

/** Simulates the book's command prompt, without a browser. */
export class TestPrompt {
  readonly cluster = new Cluster();
  readonly files = new PageFiles(undefined);

  /**
   * Runs pasted text, and returns its output. Interrupts commands that would run until Ctrl-C.
   * @param keys the lines to type into an interactive container
   */
  async paste(text: string, keys: string[] = []): Promise<string> {
    let printed = '';
    for (const typed of readPasted(text) ?? [{ kind: 'refused', words: 'incomplete' } as const]) {
      if (typed.kind === 'refused') printed += `${typed.words}\n`;
      if (typed.kind === 'sleep') await this.cluster.sleep(`${Number(typed.span)}s`);
      if (typed.kind !== 'kubectl') continue;
      const answer = await this.cluster.prompt(
        { kind: 'kubectl', line: typed.line, files: this.files.neededBy(typed.line) },
        async ({ reads, streams }) => {
          if (reads) return { typed: keys.shift() ?? '\x04' };
          return streams && keys.length === 0 && /\s(-w|--watch|-f)\b/.test(typed.line)
            ? 'interrupt'
            : 'go on';
        },
      );
      if (!('stdout' in answer)) continue;
      for (const [name, written] of Object.entries(answer.files ?? {}))
        this.files.addFromCommand(name, written);
      for (const name of answer.removed ?? []) this.files.remove(name);
      printed += answer.stdout + answer.stderr;
    }
    return printed;
  }
}
