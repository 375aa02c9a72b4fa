// Events and cancellation.

type Listener = (event: Event) => void

class DOMException extends Error {
  constructor(message = '', name = 'Error') {
    super(message)
    this.name = name
  }
}

class Event {
  readonly type: string
  target: EventTarget | null = null

  constructor(type: string) {
    this.type = type
  }
}

class EventTarget {
  #entries: readonly { readonly type: string; readonly listener: Listener; readonly once: unknown }[] = []

  addEventListener(type: string, listener: Listener, options?: { readonly once?: boolean }): void {
    this.removeEventListener(type, listener)
    this.#entries = [...this.#entries, { type, listener, once: options?.once }]
  }

  removeEventListener(type: string, listener: Listener): void {
    this.#entries = this.#entries.filter((one) => one.type !== type || one.listener !== listener)
  }

  dispatchEvent(event: Event): boolean {
    event.target = this
    for (const { type, listener, once } of this.#entries) {
      if (type !== event.type) continue
      if (once) this.removeEventListener(type, listener)
      listener.call(this, event)
    }
    return true
  }
}

function abort(
  signal: AbortSignal,
  reason: unknown = new DOMException('This operation was aborted', 'AbortError'),
): AbortSignal {
  if (signal.aborted) return signal
  const event = new Event('abort')
  Object.assign(signal, { aborted: true, reason }).dispatchEvent(event)
  signal.onabort?.(event)
  return signal
}

class AbortSignal extends EventTarget {
  aborted = false
  reason: unknown
  onabort: Listener | null = null

  static abort(reason: unknown): AbortSignal {
    return abort(new AbortSignal(), reason)
  }

  static timeout(ms: number): AbortSignal {
    const signal = new AbortSignal()
    setTimeout(
      () => abort(signal, new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
      ms,
    ).unref()
    return signal
  }

  static any(sources: Iterable<AbortSignal>): AbortSignal {
    const signal = new AbortSignal()
    for (const source of sources) {
      if (source.aborted) return abort(signal, source.reason)
      source.addEventListener('abort', () => abort(signal, source.reason))
    }
    return signal
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.reason
  }
}

class AbortController {
  readonly signal = new AbortSignal()

  abort(reason?: unknown): void {
    abort(this.signal, reason)
  }
}

export default { AbortController, AbortSignal, DOMException, Event, EventTarget }
