/** In earlier releases, a lesson and its workbench were one card. So their texts have each other's YAML files. */

/** The files that only a workbench reads. */
export const WORKBENCH_FILES: readonly string[] = ['cluster.yaml', 'scheduler.yaml', 'objects.yaml'];

/** The checksum of each of those files, pod.yaml and risky.yaml as the book had them, by the file's length. */
const checksums: Readonly<Record<number, number>> = {
  105: 4183607908,
  199: 218214737,
  213: 2458203671,
  2218: 1778056048,
  2219: 2273674432,
  2472: 1868775736,
  2818: 1844488229,
  2819: 2629943669,
};

export const isFormerBookFile = (text = ''): boolean =>
  text.length in checksums &&
  checksums[text.length] ===
    [...text].reduce((sum, char) => (Math.imul(sum, 31) + char.charCodeAt(0)) >>> 0, 0);
