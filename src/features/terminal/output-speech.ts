// Decides what a screen reader says about a command: each piece of its output once, and of long output only the ends.
import type { terminalText } from '../../i18n/panels/terminal.ts'

type SpeechText = (typeof terminalText)['en']['speech']

const maxLines = 12
const maxLength = 1500
/** Of each end of long output. */
const excerptLength = 300
/** Output is collected until it pauses for this long, or for at most `maxDelayMs`. */
const pauseMs = 700
const maxDelayMs = 5000
const silenceMs = 2000
const escapeSequence = /\p{Cc}\[[\d;]*[A-Za-z]/gu

export class OutputSpeech {
  readonly #announce: (text: string) => void
  readonly #text: () => SpeechText
  /** Whether the user has sent a line to what runs now. A replay's output is not spoken. */
  #isListening = false
  #start = ''
  #end = ''
  #lineCount = 0
  #lastSpoken = ''
  #hasNewOutput = false
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(announce: (text: string) => void, text: () => SpeechText) {
    this.#announce = announce
    this.#text = text
  }

  /** Says what an editing key has reached, recalled or deleted. */
  say(text: string): void {
    if (text !== '') this.#announce(text === ' ' ? this.#text().space : text.slice(0, maxLength))
  }

  submitted(): void {
    this.flush()
    this.#isListening = true
    this.#lastSpoken = ''
    this.#timer = setTimeout(() => this.#announce(this.#text().running), silenceMs)
  }

  printed(output: string): void {
    if (!this.#isListening || output === '') return
    this.#hasNewOutput = this.#start !== ''
    if (this.#start === '') this.#awaitPause(0)
    if (this.#start.length <= maxLength) this.#start += output.slice(0, maxLength + 1)
    this.#end = (this.#end + output).slice(-excerptLength)
    for (let at = output.indexOf('\n'); at >= 0; at = output.indexOf('\n', at + 1)) this.#lineCount++
  }

  exited(code: number): void {
    if (!this.#isListening) return
    const { failed, done } = this.#text()
    this.flush(code !== 0 ? failed(code) : this.#start.trim() === '' ? done : '')
    this.stop()
  }

  /** Discards what has not been said, and is silent until the next line. */
  stop(): void {
    this.#take()
    this.#isListening = false
  }

  #awaitPause(waitedMs: number): void {
    clearTimeout(this.#timer)
    this.#hasNewOutput = false
    this.#timer = setTimeout(() => {
      if (this.#hasNewOutput && waitedMs + pauseMs < maxDelayMs) this.#awaitPause(waitedMs + pauseMs)
      else this.flush()
    }, pauseMs)
  }

  /** Says what has been collected, without waiting for a pause. */
  flush(ending = ''): void {
    const output = this.#take()
    // `watch` prints the same screen again.
    const spoken = `${output === this.#lastSpoken ? '' : output}\n${ending}`.trim()
    this.#lastSpoken = output
    if (spoken !== '') this.#announce(spoken)
  }

  #take(): string {
    clearTimeout(this.#timer)
    const [start, end, count] = [this.#start, this.#end, this.#lineCount + Number(!this.#end.endsWith('\n'))]
    this.#start = ''
    this.#end = ''
    this.#lineCount = 0
    if (count <= maxLines && start.length <= maxLength) return linesOf(start).join('\n')
    const first = linesOf(start.slice(0, excerptLength)).slice(0, 3).join('\n')
    return this.#text().summary(count, first, linesOf(end).at(-1) ?? '')
  }
}

function linesOf(output: string): string[] {
  return output
    .replace(escapeSequence, '')
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .filter((line) => line !== '')
}
