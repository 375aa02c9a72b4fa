// Errors of system calls, with Linux's numbers and glibc's messages.

const errors = {
  EPERM: [1, 'Operation not permitted'],
  ENOENT: [2, 'No such file or directory'],
  ESRCH: [3, 'No such process'],
  ENOEXEC: [8, 'Exec format error'],
  EACCES: [13, 'Permission denied'],
  EBUSY: [16, 'Device or resource busy'],
  EEXIST: [17, 'File exists'],
  EXDEV: [18, 'Invalid cross-device link'],
  ENOTDIR: [20, 'Not a directory'],
  EISDIR: [21, 'Is a directory'],
  EINVAL: [22, 'Invalid argument'],
  EFBIG: [27, 'File too large'],
  ENOSPC: [28, 'No space left on device'],
  EROFS: [30, 'Read-only file system'],
  ENAMETOOLONG: [36, 'File name too long'],
  ENOTEMPTY: [39, 'Directory not empty'],
  ELOOP: [40, 'Too many levels of symbolic links'],
} as const

export type ErrnoCode = keyof typeof errors

/** `message` is the text of strerror(3); Go programs print it in lower case. */
export class ErrnoError extends Error {
  readonly code: ErrnoCode
  readonly errno: number
  readonly path: string

  constructor(code: ErrnoCode, path = '') {
    super(errors[code][1])
    this.code = code
    this.errno = errors[code][0]
    this.path = path
  }
}

/** Runs system calls and returns their error instead of throwing it. Other exceptions pass through. */
export function attempt<T>(calls: () => T): T | ErrnoError {
  try {
    return calls()
  } catch (error) {
    if (error instanceof ErrnoError) return error
    throw error
  }
}
