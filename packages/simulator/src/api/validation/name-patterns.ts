/** The regular expressions for valid names. Source: k8s.io/apimachinery/pkg/util/validation/validation.go. */
export const label = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
export const subdomain = `${label}(\\.${label})*`;
export const qualified = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
export const labelValue = `(${qualified})?`;

const compiled: Record<string, RegExp> = {};

export const matches = (pattern: string, value: string): boolean =>
  (compiled[pattern] ??= new RegExp(`^(?:${pattern})$`)).test(value);
