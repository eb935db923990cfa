/** Where an instructor's agendas are saved. */

/** The key of the draft in which they edit one of the book's agendas. */
export const agendaKey = (id: string): string => `Agenda: ${id}`;

/** The item in localStorage that has the presenter's slide, and the last text of each agenda that worked. */
export const SHOW_ITEM = 'one-pod.show';
