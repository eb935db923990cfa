const names = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** `Nov` for the `11` of a date. */
export const monthName = (digits = ''): string => names[Number(digits) - 1] ?? '';
