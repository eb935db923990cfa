/**
 * Loads and mounts the participant's widgets. The bundler lists the widgets' many chunks next to this import, for
 * preloading. In load-participant.ts, every reader would download that list.
 */
export const startParticipant = async (): Promise<void> =>
  (await import('./participant.tsx')).mountClassWidgets();
