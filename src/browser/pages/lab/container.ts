/** Mounts the Lab's programs in the page's WebContainer, and runs them there. */
import type { WebContainer } from '@webcontainer/api';
import { type ClusterServer, serveCluster } from '../../../runtime/webcontainer/cluster-server.ts';
import { fileTree } from '../../../runtime/webcontainer/file-tree.ts';
import { type ProjectOptions, projectContainer } from '../../../runtime/webcontainer/project.ts';

export interface LabOptions extends ProjectOptions {
  /** Text of the programs that the reader edits, by name. */
  readonly programs: Readonly<Record<string, string>>;
}

export class Lab {
  readonly container: WebContainer;

  private constructor(container: WebContainer) {
    this.container = container;
  }

  /**
   * Boots the WebContainer, with no timeout, and mounts the programs. Error messages are meant for the
   * reader.
   */
  static async boot({ programs, ...options }: LabOptions): Promise<Lab> {
    const container = await projectContainer({ ...options, isPatient: true }, ['engine', 'commands']);
    await container.mount(fileTree(programs));
    return new Lab(container);
  }

  write(file: string, text: string): Promise<void> {
    return this.container.fs.writeFile(file, text);
  }

  /** Runs a program of the project and serves its cluster. */
  serve(file: string, onOutput: (text: string) => void): Promise<ClusterServer> {
    return serveCluster(this.container, file, onOutput);
  }
}
