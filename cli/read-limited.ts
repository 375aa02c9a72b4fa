import { readFileSync, statSync } from 'node:fs'
import { maxDownloadBytes } from '../common/download/url-policy.ts'

/** Reads a file for the cluster. A larger one than an input can hold is rejected before it is read into memory. */
export function readLimited(path: string): Buffer {
  if (statSync(path).size > maxDownloadBytes)
    throw Object.assign(new Error(`it exceeds the limit of ${maxDownloadBytes / 1e6} MB for a file`), { path })
  return readFileSync(path)
}
