/**
 * Parses the reader's cluster export and explains its pending Pods. This runs in a web worker, and the
 * cluster only exists in that worker's memory.
 */

import { InputError } from '@one-pod/simulator/workbench/export/shape.ts';
import { Analysis, type ListedPod } from '../../../explain/why/analysis.ts';
import type { PodAnswer } from '../../../explain/why/answer.ts';
import { ClusterExport } from '../../../explain/why/cluster-export.ts';
import { FILE_MEGABYTES_MAX } from '../../../explain/why/limits.ts';
import { readClusterFile } from '../../../explain/why/read-file.ts';
import { exampleCluster } from './example.ts';

export interface Overview {
  /** The names of the files that were read. Empty for the built-in example. */
  readonly files: readonly string[];
  readonly nodes: number;
  readonly pods: number;
  readonly waiting: number;
  readonly hasConfiguration: boolean;
  readonly isCutOff: boolean;
}

/** The page lists this many Pods. Readers find the others by name. */
const LISTED_MAX = 30;
const CHUNK_BYTES = 1_048_576;

export class Session {
  readonly #onProgress: (share: number) => void;
  #analysis = new Analysis(new ClusterExport());
  #files: readonly string[] = [];

  constructor(onProgress: (share: number) => void) {
    this.#onProgress = onProgress;
  }

  /**
   * Parses `files`. If they have both nodes and Pods, they replace the current cluster. Otherwise, they're
   * merged into it.
   */
  async read(files: readonly File[]): Promise<Overview> {
    const large = files.find(({ size }) => size > FILE_MEGABYTES_MAX * 1e6);
    if (large)
      throw new InputError(
        `This page reads files of up to ${FILE_MEGABYTES_MAX} MB, and ${large.name} is larger. In a terminal, \`one-pod why -f FILE\` can read it.`,
      );
    const added = new ClusterExport();
    for (const file of files) added.merge(await readClusterFile(file.name, this.#readChunks(file)));
    const before = this.#analysis.cluster;
    const isWhole = !added.lacks('nodes') && added.store('pods').size > added.sources.size;
    const shouldMerge = this.#files.length > 0 && !isWhole;
    const cluster = shouldMerge ? before : new ClusterExport();
    cluster.configuration = before.configuration;
    cluster.merge(added);
    return this.#open(cluster, [...(shouldMerge ? this.#files : []), ...files.map(({ name }) => name)]);
  }

  example(): Overview {
    return this.#open(exampleCluster(), []);
  }

  /**
   * Lists the Pods that match `search`. An empty search lists the waiting Pods, or all Pods if none is
   * waiting.
   */
  list(search: string): { pods: ListedPod[]; more: number } {
    const waiting = search === '' ? this.#analysis.listWaitingPods() : [];
    const pods = waiting.length > 0 ? waiting : this.#analysis.search(search);
    return { pods: pods.slice(0, LISTED_MAX), more: Math.max(0, pods.length - LISTED_MAX) };
  }

  explain(pod: ListedPod): Promise<PodAnswer> {
    return this.#analysis.explain(pod);
  }

  #open(cluster: ClusterExport, files: readonly string[]): Overview {
    this.#analysis = new Analysis(cluster);
    this.#files = [...new Set(files)];
    return {
      files: this.#files,
      nodes: cluster.store('nodes').size,
      pods: cluster.store('pods').size,
      waiting: this.#analysis.listWaitingPods().reduce((sum, { alike }) => sum + 1 + alike, 0),
      isCutOff: cluster.isCutOff,
      hasConfiguration: cluster.configuration !== undefined,
    };
  }

  async *#readChunks(file: File): AsyncIterable<Uint8Array> {
    for (let start = 0; start < file.size; start += CHUNK_BYTES) {
      this.#onProgress(start / file.size);
      const bytes = await file
        .slice(start, start + CHUNK_BYTES)
        .arrayBuffer()
        .catch(() => {
          throw new InputError("The browser can't open it. If kubectl was still writing it, try again.");
        });
      yield new Uint8Array(bytes);
    }
  }
}
