/** Whether other people cannot reach the page at its current address. */
export function isLocalAddress(): boolean {
  return /^(.+\.)?localhost$|^(127\.|0\.0\.0\.0|\[?::1)/.test(location.hostname)
}
