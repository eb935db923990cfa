import { type JqFilter, parseFilter } from './jq-parser.ts';

/**
 * The built-in functions that are written in jq itself, keyed by `name/arity`. `f` and `g` are their
 * arguments.
 */
export const definitions: ReadonlyMap<string, JqFilter> = new Map(
  Object.entries({
    'all/1': 'map(f) | all',
    'all/2': '[f | g] | all',
    'any/1': 'map(f) | any',
    'any/2': '[f | g] | any',
    'arrays/0': 'select(type == "array")',
    'booleans/0': 'select(type == "boolean")',
    'del/1': 'delpaths([path(f)])',
    'env/0': '$ENV',
    'first/1': 'limit(1; f)',
    'IN/1': '[. == f] | any',
    'in/1': '. as $key | f | has($key)',
    'last/1': '[f][-1:][]',
    'limit/2': 'f as $count | [g][:$count][]',
    'map/1': '[.[] | f]',
    'map_values/1': '.[] |= f',
    'nulls/0': 'select(. == null)',
    'numbers/0': 'select(type == "number")',
    'objects/0': 'select(type == "object")',
    'paths/0': 'path(..) | select(length > 0)',
    'paths/1': 'path(.. | select(f)) | select(length > 0)',
    'pick/1': '. as $whole | reduce path(f) as $path (null; setpath($path; $whole | getpath($path)))',
    'range/1': 'range(0; f)',
    'recurse/0': '..',
    'scalars/0': 'select(type != "array" and type != "object")',
    'strings/0': 'select(type == "string")',
    'unique_by/1': 'group_by(f) | map(.[0])',
    'values/0': 'select(. != null)',
    'walk/1': 'if type == "array" then map(walk(f)) elif type == "object" then map_values(walk(f)) end | f',
    'with_entries/1': 'to_entries | map(f) | from_entries',
  }).map(([name, text]) => [name, parseFilter(text)]),
);
