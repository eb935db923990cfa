/** Expands `$(NAME)` in a container's command, arguments and variables. Source: third_party/forked/golang/expansion, 1.36.4. */

export const VARIABLE_REFERENCE: RegExp = /\$\$|\$\(([^)]*)\)/g;

/** Replaces each `$(NAME)` with that variable's value, if there is one. `$$` becomes `$`. */
export const expandVariables = (text: string, variables: ReadonlyMap<string, string>): string =>
  text.replaceAll(VARIABLE_REFERENCE, (whole, name: string | undefined) =>
    name === undefined ? '$' : (variables.get(name) ?? whole),
  );
