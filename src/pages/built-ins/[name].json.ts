/** The files for editing a built-in plugin. The Playground fetches them when a reader opens that plugin. */
import type { APIRoute } from 'astro';
import { type BuiltIn, builtIns, readBuiltInProgram } from '../../generator/programs/built-ins.ts';

export function getStaticPaths() {
  return builtIns().map((builtIn) => ({ params: { name: builtIn.name }, props: { builtIn } }));
}

export const GET: APIRoute<{ builtIn: BuiltIn }> = ({ props }) =>
  Response.json(readBuiltInProgram(props.builtIn));
