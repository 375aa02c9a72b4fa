// The rest of the API of Node.js. A valid program that uses it must be reported as unsupported, and not crash as if it had a bug.
// Bundled libraries test for many of these names and work without them, so only a program's own code sees them.
import { missing, unsupported } from './system.ts'

/** What the modules of Node.js 26 export and ours do not. A name with `=` is not a function. */
const absentExports: Readonly<Record<string, string>> = {
  assert: 'Assert partialDeepStrictEqual',
  async_hooks: 'AsyncResource asyncWrapProviders= executionAsyncResource triggerAsyncId',
  buffer: 'Blob File isAscii isUtf8 kStringMaxLength= resolveObjectURL transcode',
  child_process: 'ChildProcess',
  crypto:
    'Certificate Cipheriv Decipheriv DiffieHellman DiffieHellmanGroup Hash Hmac KeyObject Sign Verify argon2 argon2Sync checkPrime checkPrimeSync constants= createDiffieHellman createDiffieHellmanGroup createMac decapsulate diffieHellman encapsulate generateKey generateKeySync generatePrime generatePrimeSync getCipherInfo getCiphers getCurves getDiffieHellman getFips getMacs hkdfSync parsePKCS12 privateEncrypt publicDecrypt randomFill randomUUIDv7 secureHeapUsed setEngine setFips',
  diagnostics_channel: 'BoundedChannel Channel boundedChannel hasSubscribers',
  dns: 'getDefaultResultOrder resolveCaa resolveNaptr resolvePtr resolveSoa resolveTlsa',
  'dns/promises':
    'getDefaultResultOrder getServers resolveCaa resolveNaptr resolvePtr resolveSoa resolveTlsa setDefaultResultOrder',
  events:
    'EventEmitterAsyncResource addAbortListener captureRejectionSymbol= captureRejections= errorMonitor= getEventListeners getMaxListeners on setMaxListeners usingDomains=',
  fs: 'Dir FileReadStream FileWriteStream Utf8Stream fchmod fchmodSync fchown fchownSync fdatasync fdatasyncSync ftruncate ftruncateSync futimes futimesSync lchmod= lchmodSync= lchown lchownSync lutimes lutimesSync mkdtempDisposableSync openAsBlob openAsBlobSync readv readvSync writev writevSync',
  'fs/promises': 'lchmod lchown lutimes mkdtempDisposable',
  http: 'CloseEvent MessageEvent WebSocket maxHeaderSize= setGlobalProxyFromEnv setMaxIdleHTTPParsers validateHeaderName validateHeaderValue',
  http2:
    'Http2ServerRequest Http2ServerResponse getDefaultSettings getPackedSettings getUnpackedSettings performServerHandshake sensitiveHeaders=',
  module:
    'Module SourceMap constants= enableCompileCache findPackageJSON findSourceMap flushCompileCache getCompileCacheDir getSourceMapsSupport globalPaths= isBuiltin register registerHooks runMain setSourceMapsSupport stripTypeScriptTypes syncBuiltinESMExports',
  net: 'BoundSocket SocketAddress Stream getDefaultAutoSelectFamily getDefaultAutoSelectFamilyAttemptTimeout setDefaultAutoSelectFamily setDefaultAutoSelectFamilyAttemptTimeout',
  os: 'constants=',
  path: 'matchesGlob toNamespacedPath',
  perf_hooks:
    'Performance PerformanceEntry PerformanceMark PerformanceMeasure PerformanceObserver PerformanceObserverEntryList PerformanceResourceTiming constants= createHistogram createSlidingWindowHistogram eventLoopUtilization importHistogram monitorEventLoopDelay timerify',
  querystring: 'unescapeBuffer',
  readline: 'clearScreenDown promises=',
  stream: 'duplexPair',
  'stream/consumers': 'blob bytes',
  timers: 'promises=',
  'timers/promises': 'scheduler=',
  tls: 'SecureContext Server convertALPNProtocols getCACertificates getCertificateCompressionAlgorithms getCiphers rootCertificates= setDefaultCACertificates',
  tty: 'ReadStream WriteStream',
  url: 'URLPattern fileURLToPathBuffer',
  util: 'MIMEParams MIMEType aborted convertProcessSignalToExitCode debounce debug diff getCallSites getSystemErrorMap getSystemErrorMessage markPromiseAsHandled setTraceSigInt throttle toUSVString transferableAbortController transferableAbortSignal',
  zlib: 'BrotliCompress BrotliDecompress ZipBuffer ZipEntry ZipFile ZstdCompress ZstdDecompress brotliCompress brotliCompressSync brotliDecompress brotliDecompressSync codes= crc32 createDeflateRaw createInflateRaw createZipArchive createZipArchiveSync createZstdCompress createZstdDecompress deflateRaw deflateRawSync getMaxZipContentSize inflateRaw inflateRawSync setMaxZipContentSize unzip unzipSync zipFiles zstdCompress zstdCompressSync zstdDecompress zstdDecompressSync',
}

const absentGlobal =
  /^(Atomics|BroadcastChannel|Crypto|CryptoKey|CustomEvent|Message(Channel|Event|Port)|Performance\w+|(ByteLength|Count)QueuingStrategy|(Compression|Decompression|Readable|Text(De|En)coder|Transform|Writable)Stream|URLPattern|WebAssembly|navigator) is not defined$/

const views = new Map<string, object>()

const absentFrom = (unit: string): string[] => absentExports[unit.replace('node:', '')]?.split(' ') ?? []

export function absentFunctions(unit: string): string[] {
  return absentFrom(unit).filter((name) => !name.endsWith('='))
}

/** A unit's exports as a program sees them. */
export function withAbsentExports(unit: string, exports: object): object {
  const absent = absentFrom(unit)
  if (absent.length === 0) return exports
  const get = (target: object, key: string | symbol): unknown => {
    if (key in target || typeof key === 'symbol') return Reflect.get(target, key)
    const feature = `${unit.replace('node:', '')}.${key}`
    return absent.includes(key) ? missing(feature) : absent.includes(`${key}=`) ? unsupported(feature) : undefined
  }
  const view = views.get(unit) ?? new Proxy(exports, { get })
  views.set(unit, view)
  return view
}

/** The global of Node.js whose absence caused the error, if any. */
export function absentGlobalOf(error: unknown): string | undefined {
  return error instanceof ReferenceError ? absentGlobal.exec(error.message)?.[1] : undefined
}
