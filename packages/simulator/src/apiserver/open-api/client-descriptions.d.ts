/**
 * The documentation of API types and fields, from @kubernetes/client-node. The first key is a class, such as
 * `V1Pod`. The second is a field's name (lowercase letters and digits only), or `''` for the class itself.
 */
export declare const descriptions: Readonly<Record<string, Readonly<Record<string, string>>>>;
