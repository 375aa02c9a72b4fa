/** What a shell behind ssh, `sudo -i` or `kubectl exec -it` reports to the trace after each command typed at its prompt. */
export type PromptReport = { readonly command: string; readonly code: number }

export const promptTopic = 'prompt'

/** What a shell or a database client reports just before it prints its prompt and waits for a command. */
export type AwaitedInput = { readonly prompt: string }

export const awaitedInputTopic = 'awaited-input'

/** What a command reports just before it prints a URL that the Browser panel is to open. */
export type OpenedUrl = { readonly url: string }

export const openedUrlTopic = 'opened-url'

/** What `code` reports for each absolute path that the editor is to open. */
export type OpenedFile = { readonly machine: string; readonly path: string; readonly isDirectory: boolean }

export const openedFileTopic = 'opened-file'

/** An `OpenedUrl` that opens the page's Application view instead. */
export const objectsViewUrl = '?view=app'

/** What a client reports just before it prints `warning`, and then reads a password that is not to be recorded. */
export type AwaitedPassword = { readonly warning: string; readonly linesBefore: number }

export const awaitedPasswordTopic = 'awaited-password'
