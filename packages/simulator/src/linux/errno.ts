/** The errors of system calls. Source: errno(3). */
const errors = {
  EPERM: [1, 'Operation not permitted'],
  ENOENT: [2, 'No such file or directory'],
  ESRCH: [3, 'No such process'],
  ENXIO: [6, 'No such device or address'],
  E2BIG: [7, 'Argument list too long'],
  ENOEXEC: [8, 'Exec format error'],
  ENOMEM: [12, 'Cannot allocate memory'],
  EACCES: [13, 'Permission denied'],
  EBUSY: [16, 'Device or resource busy'],
  EEXIST: [17, 'File exists'],
  ENOTDIR: [20, 'Not a directory'],
  EISDIR: [21, 'Is a directory'],
  EINVAL: [22, 'Invalid argument'],
  ENOSPC: [28, 'No space left on device'],
  EROFS: [30, 'Read-only file system'],
  ENOSYS: [38, 'Function not implemented'],
  ENOTEMPTY: [39, 'Directory not empty'],
  ELOOP: [40, 'Too many levels of symbolic links'],
  EOPNOTSUPP: [95, 'Operation not supported'],
  EADDRINUSE: [98, 'Address already in use'],
  EADDRNOTAVAIL: [99, 'Cannot assign requested address'],
  ENETUNREACH: [101, 'Network is unreachable'],
} as const;

/** An error from a system call. Its message is the text that programs print for it. */
export class Errno extends Error {
  override readonly name = 'Errno';
  readonly code: keyof typeof errors;
  readonly number: number;

  constructor(code: keyof typeof errors) {
    super(errors[code][1]);
    this.code = code;
    this.number = errors[code][0];
  }

  /** Returns the error with this number, or EPERM if the number is unknown. */
  static fromNumber(number: number): Errno {
    const codes = Object.keys(errors) as Errno['code'][];
    return new Errno(codes.find((code) => errors[code][0] === number) ?? 'EPERM');
  }
}

/** Runs a function, and returns the Errno that it throws. Returns undefined if the function succeeds. */
export function errnoOf(calls: () => unknown): Errno | undefined {
  try {
    calls();
    return undefined;
  } catch (error) {
    if (error instanceof Errno) return error;
    throw error;
  }
}
