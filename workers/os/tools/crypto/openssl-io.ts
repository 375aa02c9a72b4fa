// Input and output that the subcommands of openssl share.
import { fromUtf8, utf8Bytes } from '#workers/apimachinery/utf8.ts'
import type { OptionSpec, Options } from '#workers/lib/flags/getopt.ts'
import { fromPem, toPem } from '#workers/lib/x509/der.ts'
import { Failure } from '../../admin/command.ts'
import { attempt } from '../../fs/errno.ts'
import type { Context } from '../context.ts'

export type Subcommand = OptionSpec & { readonly run: (io: Context, options: Options) => unknown }

export async function readInput(io: Context, path: string | undefined, what: string): Promise<string> {
  const text = path === undefined ? await io.read('-') : io.fs.tryRead(path)
  if (text === undefined) throw new Failure(`Could not open file or uri for loading ${what} from ${path}`)
  return text
}

/** Private keys are readable only by their owner. */
export function writeOutput(io: Context, path: string | undefined, text: string): void {
  if (path === undefined || path === '-' || path === '/dev/stdout') return io.out(text)
  const error = attempt(() => io.fs.writeFile(path, text, { mode: text.includes('PRIVATE KEY-----') ? 0o600 : 0o666 }))
  if (error) throw new Failure(`Can't open "${path}" for writing, ${error.message}`)
}

function isDer(options: Options, name: string): boolean {
  const format = options.get(name) ?? 'PEM'
  if (!/^(PEM|DER)$/i.test(format)) throw new Failure(`Invalid format "${format}" for option -${name}`)
  return /DER/i.test(format)
}

/** The file of -in, as PEM. */
export async function readPem(io: Context, options: Options, label: string, what: string): Promise<string> {
  const text = await readInput(io, options.get('in'), what)
  return isDer(options, 'inform') ? toPem(Uint8Array.from(utf8Bytes(text)), label) : text
}

/** The first block of that label, in the format of -outform. */
export function encodeOutput(options: Options, pem: string, label: string): string {
  const bytes = fromPem(pem, label) ?? new Uint8Array()
  return isDer(options, 'outform') ? fromUtf8(bytes) : toPem(bytes, label)
}

export function randomBytes(io: Context, length: number): Uint8Array {
  return Uint8Array.from({ length }, () => io.host.random.below(256))
}
