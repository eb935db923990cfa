const names = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** The short name of a month, such as `Nov` for `11`. */
export const monthName = (digits = ''): string => names[Number(digits) - 1] ?? '';
