// The API of Node.js that the library lacks. guest/core/absent-api.ts reports its use. The lists are here to keep them out of each process's heap.
import type { AbsentMethods } from './system-calls.ts'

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

const duplex =
  'compose cork drop every filter find flatMap forEach isPaused iterator map pause pipe push read reduce resume setDefaultEncoding setEncoding some take toArray uncork unpipe unshift wrap'

/** By unit, and then by the path from its exports to the object that lacks them. */
const absentMethods: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'core:globals': {
    Array: 'fromAsync',
    Intl: 'DisplayNames DurationFormat Locale Segmenter getCanonicalLocales supportedValuesOf',
    JSON: 'isRawJSON rawJSON',
    Uint8Array: 'fromBase64 fromHex',
    'Uint8Array.prototype': 'setFromBase64 setFromHex toBase64 toHex',
    console: 'Console context createTask dirxml profile profileEnd timeStamp',
    performance:
      'addEventListener clearMarks clearMeasures clearResourceTimings dispatchEvent eventLoopUtilization getEntries getEntriesByName getEntriesByType mark markResourceTiming measure removeEventListener setResourceTimingBufferSize timerify toJSON',
    process:
      'addUncaughtExceptionCaptureCallback execve getBuiltinModule hasUncaughtExceptionCaptureCallback initgroups reallyExit ref setSourceMapsEnabled setUncaughtExceptionCaptureCallback threadCpuUsage unref',
    'process.stdout': 'cork destroy destroySoon setDefaultEncoding uncork',
    'process.stderr': 'cork destroy destroySoon setDefaultEncoding uncork',
  },
  'crypto:hash': { 'Hash.prototype': `${duplex} addListener copy destroy emit end off on once removeListener write` },
  'http:socket': {
    'Socket.prototype': `${duplex} address connect destroySoon getTypeOfService ref resetAndDestroy setTypeOfService unref`,
  },
  'node:buffer': {
    Buffer: 'copyBytesFrom',
    'Buffer.prototype': 'readBigUint64BE readBigUint64LE writeBigUint64BE writeBigUint64LE',
  },
  'node:crypto': {
    subtle:
      'decapsulateBits decapsulateKey deriveBits encapsulateBits encapsulateKey exportKey getPublicKey unwrapKey wrapKey',
  },
  'node:dns': { promises: absentExports['dns/promises'] ?? '' },
  'node:events': { EventEmitter: 'addAbortListener getEventListeners getMaxListeners setMaxListeners' },
  'node:fs': {
    'Dirent.prototype': 'isBlockDevice isCharacterDevice isFIFO isSocket',
    'ReadStream.prototype': 'close',
    'WriteStream.prototype': 'destroySoon',
    promises: absentExports['fs/promises'] ?? '',
    realpath: 'native',
    realpathSync: 'native',
  },
  'node:http': {
    'Agent.prototype': 'addRequest createConnection createSocket getName keepSocketAlive removeSocket reuseSocket',
    'ClientRequest.prototype': 'clearTimeout onSocket setNoDelay setSocketKeepAlive',
    'OutgoingMessage.prototype': 'addTrailers cork getRawHeaderNames setHeaders uncork',
    'ServerResponse.prototype':
      'assignSocket detachSocket writeContinue writeEarlyHints writeInformation writeProcessing',
  },
  'node:readline': { 'Interface.prototype': 'clearLine getCursorPos getPrompt pause resume setPrompt write' },
  'node:util': { types: 'isCryptoKey isFloat16Array isKeyObject' },
  'web:encoding': { 'TextEncoder.prototype': 'encodeInto' },
  'web:events': { 'Event.prototype': 'composedPath initEvent preventDefault stopImmediatePropagation stopPropagation' },
  'web:fetch': {
    'Headers.prototype': 'getSetCookie',
    'Request.prototype': 'textStream',
    Response: 'error json redirect',
    'Response.prototype': 'textStream',
  },
  'web:url': { URL: 'createObjectURL revokeObjectURL' },
}

export function absentExportsOf(unit: string): string[] {
  const name = unit.replace('node:', '')
  return (Object.hasOwn(absentExports, name) && absentExports[name]?.split(' ')) || []
}

/** Those whose names occur in a program's source. */
export function absentMethodsIn(source: string): AbsentMethods[] {
  const words = new Set(source.match(/\w+/g))
  return Object.entries(absentMethods)
    .flatMap(([unit, owners]) =>
      Object.entries(owners).map(([path, names]) => ({
        unit,
        path,
        names: names.split(' ').filter((name) => words.has(name)),
      })),
    )
    .filter(({ names }) => names.length > 0)
}
