// Starter: Require a label

// With ?, a Pod without any labels doesn't cause an error.
export const rule = (_list: string) => `
  object.metadata.?labels.?app.hasValue()`;
export const denial = { message: 'Add the label app.' };

export const busyDay = true;
