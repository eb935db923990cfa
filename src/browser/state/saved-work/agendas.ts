/** The storage keys for an instructor's workshop agendas. */

/** Returns the key under which an instructor's edits to one of the book's agendas are saved. */
export const agendaKey = (id: string): string => `Agenda: ${id}`;

export const isAgendaKey = (key: string): boolean => key.startsWith(agendaKey(''));

/** The localStorage key for the presenter's current slide, and each agenda's last valid text. */
export const SHOW_ITEM = 'one-pod.show';
