/** Performs shell assignments: `a=1`, and bash's `a+=1`, `a[1]=x` and `a=(x y)`. */
import { elementName, endOf, isAssociative, setArray, variableOf } from './arrays.ts';
import { type ExpansionContext, expandText, expandWords } from './expansion.ts';
import type { Assignment } from './syntax.ts';

/** Performs an assignment, and returns the assigned value as text. For an array, that looks like `(x y)`. */
export async function assign(assignment: Assignment, shell: ExpansionContext): Promise<string> {
  const { name, index, appends, value, items } = assignment;
  if (items) return assignArray(assignment, shell);
  const variable = index ? variableOf(shell, `${name}[${await expandText(index, shell)}]`) : name;
  const text = ((appends && shell.get(variable)) || '') + (await expandText(value, shell));
  shell.set(variable, text);
  return text;
}

async function assignArray(
  { name, items = [], appends }: Assignment,
  shell: ExpansionContext,
): Promise<string> {
  const elements: { readonly key?: string; readonly text: string }[] = [];
  for (const item of items) {
    const [first] = item;
    const isKeyed = first?.kind === 'text' && !first.quoted && first.text.startsWith('[');
    const [, key, text = ''] = (isKeyed && /^\[(.+?)\]=(.*)$/s.exec(await expandText(item, shell))) || [];
    if (key !== undefined) elements.push({ key, text });
    else for (const field of await expandWords([item], shell)) elements.push({ text: field });
  }
  if (!appends) setArray(shell, name, []);
  let next = isAssociative(shell, name) ? 0 : endOf(shell, name);
  for (const { key, text } of elements) {
    shell.set(key === undefined ? elementName(name, next) : variableOf(shell, `${name}[${key}]`), text);
    next = key === undefined ? next + 1 : endOf(shell, name);
  }
  return `(${elements.map(({ text }) => text).join(' ')})`;
}
