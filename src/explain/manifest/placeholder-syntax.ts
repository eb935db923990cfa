/** Recognizes the placeholders that a pipeline fills in before it runs kubectl, and the templates that it renders. */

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

/** A word in capitals could also be a wrong name, such as a port called `HTTP`. These words suggest a `sed` script. */
export const BARE_PLACEHOLDER =
  /\b(?:[A-Z\d]+_)*(?:NAME|NAMESPACE|ENV|ENVIRONMENT|BRANCH|HOST|HOSTNAME|DOMAIN|URL|IP|VERSION|TAG|SHA|ID|NUMBER|YOUR|PLACEHOLDER|REPLACE(?:ME)?|CHANGE(?:ME)?)(?:_[A-Z\d]+)*\b/g;

/** `TAG` for `__TAG__`. */
export const variableOf = (placeholder: string): string =>
  /[A-Za-z](?:[\w. -]*[A-Za-z\d])?/.exec(placeholder)?.[0] ?? 'value';

/** What follows `:-` or `:=` in a shell's variable. */
export const defaultOf = (placeholder: string): string | undefined =>
  /^\$\{\w+:[-=](.+)\}$/.exec(placeholder)?.[1];

const readable = (placeholder: string): string => `__${variableOf(placeholder).replaceAll(' ', '_')}__`;

/** At the start of a value, YAML would take `#{TAG}#` for a comment, and `{TAG}` for a map. */
export const withoutMisreadPlaceholders = (text: string): string =>
  text.replace(
    /^( *(?:(?:- )?[\w./-]+:|-) +)(#\{[\w.-]+\}#?|##?[A-Z_]+##?|\{[A-Z][A-Z\d_]+\})/gm,
    (_, key: string, placeholder: string) => key + readable(placeholder),
  );

/** Writes placeholders that aren't valid YAML, such as `%TAG%`, as `__TAG__`. A template's `{{` can hold logic, so it stays. */
export const withoutInvalidPlaceholders = (text: string): string =>
  text.replace(PLACEHOLDER, (each, offset: number) => {
    const isList = each.startsWith('[') && !/[\w/:-]/.test(text[offset + each.length] ?? '');
    return each.startsWith('{{') || isList ? each : readable(each);
  });
