const LANGUAGE_ERROR = /^(Type|Range|Reference|Syntax|Eval|URI|Internal)Error$/;

/** Whether this is a built-in error such as a TypeError, whose message differs between browsers. */
export const isLanguageError = ({ name }: Error): boolean => LANGUAGE_ERROR.test(name);
