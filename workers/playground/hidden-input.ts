// Decides which input of one terminal is a hidden answer: what is typed at a password prompt, or while a program has the echo off.
import { isPasswordPrompt } from '../../common/recording/secrets.ts'

const maxPromptLength = 200
/** The prompts of shells and database clients, with their continuations, and the questions that have no secret answer. */
const harmlessPrompt = /(?:[>#$] |[[(]y(?:es)?\/no?\b.*[\])][?:]? ?|\b(?:user ?name|login)(?: \(.*\))?: )$/i
/** A shell that was attached to has printed its first prompt before that. */
const opensShell = /\s(?:\/(?:usr\/)?bin\/)?(?:ba|a|z)?sh\s*$/
/** These ask for nothing, and copy their input into a file. */
const writesFile = /^\s*(?:cat *>>?|tee(?: -a)? ) *\S+\s*$/
/** vi and nano send their commands as JSON. */
const editorMessage = /^\{"\w+":.*\}\n?$/
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal escape sequences.
const escapeSequence = /\u001b\[[\d;?]*[A-Za-z]/g // oxlint-disable-line no-control-regex

export class HiddenInput {
  /** The output since the last newline or input. */
  #tail = ''
  #isEchoOff = false
  /** A program has asked, and nothing has been typed since. */
  #isUnanswered = false
  /** The next input is a command for a shell behind ssh, or for a database client. */
  #awaitsCommand = false
  #isAtFirstPrompt = false
  #isWritingFile = false
  /** Marks the latest input of the running command. */
  #markLatest: (() => void) | undefined

  get isAtPrompt(): boolean {
    return isPasswordPrompt(this.#tail)
  }

  /** A command begins. */
  start(line: string): void {
    this.#isAtFirstPrompt = opensShell.test(line)
    this.#isWritingFile = writesFile.test(line)
  }

  /** Whether `text`, typed now, follows no prompt that is known not to ask for a password. A prompt can be lost, as before an attach. */
  isUnprompted(text: string): boolean {
    const isKnown =
      this.#awaitsCommand ||
      this.#isAtFirstPrompt ||
      this.#isWritingFile ||
      harmlessPrompt.test(this.#tail.replace(escapeSequence, ''))
    return !isKnown && /[^\p{Cc}\s]/u.test(text) && !editorMessage.test(text)
  }

  /** Returns whether the input that is typed now is hidden. `mark` is called if it is, or later if it was typed ahead of its prompt. */
  type(mark: () => void, text = ''): boolean {
    if (this.#awaitsCommand) this.#isWritingFile = writesFile.test(text)
    const isHidden = this.#isEchoOff || isPasswordPrompt(this.#tail)
    if (isHidden) mark()
    this.#markLatest = this.#awaitsCommand ? undefined : mark
    this.#isUnanswered = this.#awaitsCommand = this.#isAtFirstPrompt = false
    this.#tail = ''
    return isHidden
  }

  print(text: string): void {
    if (text === '') return
    if (!this.#isEchoOff) this.#markTypedAhead()
    this.#tail = (this.#tail + text.slice(-maxPromptLength)).replace(/^.*\n/s, '').slice(-maxPromptLength)
    this.#isUnanswered ||= isPasswordPrompt(this.#tail)
  }

  /** Returns whether that is a change. */
  setEchoOff(isOff: boolean): boolean {
    if (isOff === this.#isEchoOff) return false
    this.#markTypedAhead()
    this.#isEchoOff = this.#isUnanswered = isOff
    return true
  }

  /** The user has interrupted the program. */
  cancel(): void {
    this.#markLatest = undefined
  }

  /** The command has ended, at the laptop's prompt or at that of a program. */
  end(isProgramPrompt: boolean): void {
    this.#awaitsCommand = isProgramPrompt
    this.#isWritingFile = false
    this.#markTypedAhead()
    this.#isEchoOff = false
    this.#markLatest = undefined
    this.#tail = ''
  }

  /** A program that goes on without an answer has read one that was already there. */
  #markTypedAhead(): void {
    if (this.#isUnanswered) this.#markLatest?.()
    this.#isUnanswered = false
  }
}
