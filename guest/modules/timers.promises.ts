type Options = { readonly signal?: AbortSignal; readonly ref?: boolean }

function sleep<T>(ms: number, value?: T, { signal, ref }: Options = {}): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const abort = (): void => {
      clearTimeout(timer)
      reject(
        Object.assign(new Error('The operation was aborted', { cause: signal?.reason }), {
          name: 'AbortError',
          code: 'ABORT_ERR',
        }),
      )
    }
    const timer = setTimeout(() => {
      signal?.removeEventListener('abort', abort)
      resolve(value)
    }, ms)
    if (ref === false) timer.unref()
    if (signal?.aborted) abort()
    else signal?.addEventListener('abort', abort)
  })
}

export default {
  setTimeout: sleep,
  setImmediate: <T>(value: T): Promise<T> => new Promise((resolve) => setImmediate(resolve, value)),
  async *setInterval<T>(ms: number, value?: T, options?: Options): AsyncGenerator<T | undefined> {
    for (;;) yield await sleep(ms, value, options)
  },
}
