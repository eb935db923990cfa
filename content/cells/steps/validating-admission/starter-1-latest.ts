// Starter: Deny :latest

// No tag means :latest, and a registry's port isn't a tag.
export const rule = (list: string) => `
  object.spec.?${list}.orValue([]).all(c,
    c.image.matches(':[^/]+$') && !c.image.endsWith(':latest')
  )`;
export const denial = { message: 'Choose a version.' };

export const busyDay = true;
export const lists: string[] = ['containers', 'initContainers'];
