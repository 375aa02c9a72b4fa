/** What a shell behind ssh, `sudo -i` or `kubectl exec -it` reports to the trace after each command typed at its prompt. */
export type PromptReport = { readonly command: string; readonly code: number }

export const promptTopic = 'prompt'
