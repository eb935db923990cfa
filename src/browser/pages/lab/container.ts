/** The Lab's programs in the page's WebContainer, and the control plane that runs there. */
import type { WebContainer } from '@webcontainer/api';
import { fileTree } from '../../../runtime/webcontainer/file-tree.ts';
import { readUntilExit } from '../../../runtime/webcontainer/process-output.ts';
import { type ProjectOptions, projectContainer } from '../../../runtime/webcontainer/project.ts';

export interface LabOptions extends ProjectOptions {
  /** Text of the programs that the reader edits, by name. */
  readonly programs: Readonly<Record<string, string>>;
}

export interface ControlPlane {
  /** Node's exit code, when it has ended. */
  readonly exit: Promise<number>;
  /** Resolves with whether it has ended. A WebContainer can't always end a process that's in an endless loop. */
  stop(): Promise<boolean>;
}

const STOP_MS = 3_000;

export class Lab {
  readonly container: WebContainer;

  private constructor(container: WebContainer) {
    this.container = container;
  }

  /** Waits as long as it takes. Rejects with an Error for the reader. */
  static async boot({ programs, ...options }: LabOptions): Promise<Lab> {
    const container = await projectContainer({ ...options, isPatient: true }, ['engine', 'commands']);
    await container.mount(fileTree(programs));
    return new Lab(container);
  }

  write(file: string, text: string): Promise<void> {
    return this.container.fs.writeFile(file, text);
  }

  /** Runs a program of the project and serves its cluster. */
  async serve(file: string, onOutput: (text: string) => void): Promise<ControlPlane> {
    const process = await this.container.spawn('node', ['bin/one-pod', file]);
    const exit = readUntilExit(process, onOutput);
    return {
      exit,
      stop() {
        process.kill();
        return new Promise((resolve) => {
          setTimeout(resolve, STOP_MS, false);
          void Promise.allSettled([exit]).then(() => resolve(true));
        });
      },
    };
  }
}
