/**
 * Recognizes placeholders, such as `$TAG` or `{{ tag }}`, that a pipeline fills in before it runs kubectl.
 */

const styles = [
  /\$?\{\{[^{}\n]{1,200}\}\}/, // {{ tag }}, and GitHub's with a dollar sign
  /[$#%]\{[^{}\n]{1,200}\}#?/, // envsubst, Terraform, #{TAG}#
  /\$\([\w.-]+\)|\$[A-Za-z_]\w*\$?/, // $(TAG), $TAG
  /<%=[^%\n]{1,200}%>|<<?[+ ]?[A-Za-z][^<>\n]{0,200}>>?/, // <%= tag %>, <your tag>
  /(?<![A-Za-z\d])__[A-Za-z][\w.-]{0,80}?__|\b_[A-Z][A-Z\d_]*_\b/, // __TAG__, _TAG_
  /__[A-Za-z][\w.-]{0,80}?__(?![A-Za-z\d])/, // v__TAG__, but not the variable APP__SERVER__HOST
  /%%?[A-Za-z][\w.-]+%%?|@@?[A-Za-z][\w.-]+@@?|##?[A-Z_]+##?/, // %TAG%, @tag@, #TAG#
  /\(\( ?[\w.-]+ ?\)\)|\[\[ ?[\w.-]+ ?\]\]|\{[A-Za-z][\w.-]+\}|\[[A-Z][A-Z_-]+\]/, // ((tag)), {tag}, [TAG]
];

export const PLACEHOLDER = new RegExp(styles.map(({ source }) => source).join('|'), 'g');

/**
 * Matches placeholders without delimiters, such as an `APP_NAME` that `sed` replaces. Only typical words
 * count, because other capitals may be a real mistake, such as a port called `HTTP`.
 */
export const BARE_PLACEHOLDER =
  /\b(?:[A-Z\d]+_)*(?:NAME|NAMESPACE|ENV|ENVIRONMENT|BRANCH|HOST|HOSTNAME|DOMAIN|URL|IP|VERSION|TAG|SHA|ID|NUMBER|YOUR|PLACEHOLDER|REPLACE(?:ME)?|CHANGE(?:ME)?)(?:_[A-Z\d]+)*\b/g;

/** Returns a placeholder's variable name, such as `TAG` for `__TAG__`. */
export const variableOf = (placeholder: string): string =>
  /[A-Za-z](?:[\w. -]*[A-Za-z\d])?/.exec(placeholder)?.[0] ?? 'value';

/** Returns the default value of a shell variable, such as `v1` for `${TAG:-v1}` or `${TAG:=v1}`. */
export const defaultOf = (placeholder: string): string | undefined =>
  /^\$\{\w+:[-=](.+)\}$/.exec(placeholder)?.[1];

const toYamlSafe = (placeholder: string): string => `__${variableOf(placeholder).replaceAll(' ', '_')}__`;

/**
 * Rewrites placeholders to `__TAG__` if YAML misreads them. At the start of a value, `#{TAG}#` would be a
 * comment, and `{TAG}` a map.
 */
export const rewriteMisreadPlaceholders = (text: string): string =>
  text.replace(
    /^( *(?:(?:- )?[\w./-]+:|-) +)(#\{[\w.-]+\}#?|##?[A-Z_]+##?|\{[A-Z][A-Z\d_]+\})/gm,
    (_, key: string, placeholder: string) => key + toYamlSafe(placeholder),
  );

/**
 * Rewrites placeholders that may be invalid YAML, such as `%TAG%`, as `__TAG__`. Leaves `{{ … }}` alone,
 * because it can hold template logic.
 */
export const rewriteInvalidPlaceholders = (text: string): string =>
  text.replace(PLACEHOLDER, (each, offset: number) => {
    const isList = each.startsWith('[') && !/[\w/:-]/.test(text[offset + each.length] ?? '');
    return each.startsWith('{{') || isList ? each : toYamlSafe(each);
  });
