/** What the camera of a chapter's picture shows. `node of nginx` is a close-up of the node that nginx is on. */
export type Shot = 'kubectl' | 'admission' | 'scheduler' | 'whole' | `node of ${string}`;
