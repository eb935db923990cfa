import type { AuthorRole } from '../../../explain/questions/versions.ts';

/**
 * The colors of a picture, each with one meaning. `server` is the API server and etcd, `scheduler` also stands for the
 * controllers, and `runtime` is containerd, CNI plugins, runc and what they make. `reader` is amber: what the reader
 * wrote or changed. `good` is allowed or healthy, and `bad` is rejected or broken.
 */
export type Tone =
  'kubectl' | 'server' | 'scheduler' | 'kubelet' | 'runtime' | 'reader' | 'good' | 'bad' | 'quiet';

/** Returns the color for the YAML lines that a component, such as the scheduler, added to an object. */
export const toneOfRole = (role: AuthorRole): Tone =>
  role === 'controller' ? 'scheduler' : role === 'defaults' ? 'quiet' : role;
