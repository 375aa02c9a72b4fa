// Finds the story for what a user's controller or scheduler does. Such a program repeats itself, so each of its acts
// begins a story only once.
import type { KubeApiRequest, KubeApiResponse } from '../../protocols/kube-api.ts'
import { userProgramAt } from '../explain/causes/user-programs.ts'
import { parseRequestPath } from '../request-path.ts'
import { narrateResponse } from './acts/refusals.ts'
import type { Story } from './story.ts'
import type { StoryBook } from './story-book.ts'
import type { Change, Message, TraceContext } from './trace-context.ts'

const maxRemembered = 500
/** Not found and conflicts are routine for a controller. */
const mistakes = [400, 401, 403, 415, 422]

export class ProgramStories {
  readonly #context: TraceContext
  readonly #book: StoryBook
  readonly #reported = new Set<string>()
  /** The requests that have no response yet, by exchange. */
  readonly #pending = new Map<number, { readonly request: Message; deniedUser: string }>()

  constructor(context: TraceContext, book: StoryBook) {
    this.#context = context
    this.#book = book
  }

  /** `caused` is the story of the input that the write leads back to. */
  storyOf({ write, after, actor }: Change, caused: Story | undefined): Story | undefined {
    const isFirst = this.#isFirst(actor, write.verb, write.ref.uid, caused?.input)
    const story = this.#book.continuedBy(after, caused?.input ?? 0, write.atMs)
    if (story || !isFirst) return story
    const concerned = this.#book.about(after)
    const isCurrent = concerned?.state === 'open' || concerned === this.#book.stories.at(-1)
    return (isCurrent && concerned) || this.#begin(write, caused)
  }

  /** The authorizer has turned this request down. */
  seeDenial(request: Message | undefined, user: string): void {
    const pending = request && this.#pending.get(request.exchange)
    if (pending) pending.deniedUser = user
  }

  /** Returns whether a user's program is the client. */
  seeMessage(message: Message, caused: Story | undefined): boolean {
    const actor = userProgramAt(message.part === 'request' ? message.from : message.to, this.#context.projector)
    if (!actor) return false
    const pending = this.#pending.get(message.exchange)
    if (message.part === 'request') {
      if (this.#pending.size >= maxRemembered) this.#pending.clear()
      if (!pending) this.#pending.set(message.exchange, { request: message, deniedUser: '' })
      return true
    }
    this.#pending.delete(message.exchange)
    if (!pending || message.part !== 'response') return true
    const { status } = message.payload as KubeApiResponse
    const { verb, resource } = parseRequestPath(pending.request.payload as KubeApiRequest)
    if (mistakes.includes(status) && this.#isFirst(actor, status, verb, resource, caused?.input)) {
      const story = caused?.state === 'open' ? caused : this.#begin(pending.request, caused)
      narrateResponse(story, this.#context, { ...pending, response: message })
    }
    return true
  }

  #begin(start: Pick<Message, 'id' | 'atMs'>, caused: Story | undefined): Story {
    if (caused?.steps.length === 0) return caused
    const open = this.#book.stories.findLast(({ isByUserProgram, state }) => isByUserProgram && state === 'open')
    return open ?? Object.assign(this.#book.draft(start, 0, 'event'), { isByUserProgram: true })
  }

  #isFirst(...parts: readonly unknown[]): boolean {
    const key = parts.join(' ')
    if (this.#reported.has(key)) return false
    if (this.#reported.size >= maxRemembered) this.#reported.clear()
    this.#reported.add(key)
    return true
  }
}
