/** Keeps the keys of the book's own rows and slides stable, because saved presentations and votes use them. */

/** Maps the hash of a reworded question to its released hash. The entry is the poll in hands-on.yaml. */
export const RELEASED_QUESTION_HASHES: Readonly<Record<string, string>> = { '12c2gf0': '1jbpg91' };

/** The IDs by which agendas name these stops, by `step/stop`. Any other stop's ID is the slug of its name. */
export const RELEASED_STOP_IDS: Readonly<Record<string, string>> = {
  'filter/Fit': 'room',
  'score/Fit': 'room',
  'bind/Choose': 'pods',
  'status-patch/Recap 1': 'you',
  'status-patch/Recap 2': 'scheduler',
  'status-patch/Recap 3': 'kubelet',
  'deleting/Kubelet': 'hook',
};

/** How many what-ifs come before a step's first released one, from which a slide's key counts. */
export const PREPENDED_WHAT_IFS: Readonly<Record<string, number>> = { 'run-pod-sandbox': 2 };
