/** The files for editing a built-in plugin. The Playground fetches them when a reader opens that plugin. */
import type { APIRoute } from 'astro';
import { findTypeRanges } from '../../../runtime/link/types-in-text.ts';
import { type BuiltIn, builtIns, readBuiltInProgram } from '../../book/built-ins.ts';

export function getStaticPaths() {
  return builtIns().map((builtIn) => ({ params: { name: builtIn.name }, props: { builtIn } }));
}

export const GET: APIRoute<{ builtIn: BuiltIn }> = ({ props }) => {
  const program = readBuiltInProgram(props.builtIn);
  const types = Object.entries(program.files).map(([file, text]) => [file, findTypeRanges(text)]);
  return Response.json({ ...program, types: Object.fromEntries(types) });
};
