/** For each method, a function that gets the original method as `next`, followed by the call's arguments. */
type Middleware<Target> = {
  [Name in keyof Target]?: Target[Name] extends (...values: infer Values) => infer Result
    ? (next: Target[Name], ...values: Values) => Result
    : never;
};

/** Puts middleware in front of an object's methods. The object's calls to itself go through it, too. */
export function wrap<Target extends object>(target: Target, middleware: Middleware<Target>): void {
  for (const name of Object.keys(middleware)) {
    // A reader's version of a class, such as `Registry`, may lack a method.
    if (!(name in target)) continue;
    const next = Object(target)[name].bind(target);
    Reflect.set(target, name, Object(middleware)[name].bind(undefined, next));
  }
}
