// The options of `set` and `shopt`. A shell keeps the names of those that are on in one set.
import type { Dialect } from '../syntax/ast.ts'

/** In the order of `$-`. */
export const optionLetters: Readonly<Record<string, string>> = {
  a: 'allexport',
  b: 'notify',
  e: 'errexit',
  f: 'noglob',
  h: 'hashall',
  m: 'monitor',
  n: 'noexec',
  u: 'nounset',
  v: 'verbose',
  x: 'xtrace',
  B: 'braceexpand',
  C: 'noclobber',
  E: 'errtrace',
  H: 'histexpand',
  P: 'physical',
  T: 'functrace',
}

export const setOptions: readonly string[] = [
  ...Object.values(optionLetters),
  ...'emacs history ignoreeof interactive-comments nolog pipefail posix vi'.split(' '),
].sort()

/** These concern line editing and history, which the page provides. They can be set and have no effect. */
const terminalOptions =
  'cdspell checkhash checkjobs checkwinsize cmdhist dirspell histappend histverify lithist progcomp'

export const shoptOptions: readonly string[] = [
  ...'dotglob expand_aliases extglob failglob globstar inherit_errexit lastpipe nocaseglob nocasematch'.split(' '),
  ...'nullglob patsub_replacement xpg_echo'.split(' '),
  ...terminalOptions.split(' '),
].sort()

export function defaultOptions(dialect: Dialect, isInteractive: boolean): string[] {
  if (dialect !== 'bash') return dialect === 'dash' ? ['expand_aliases', 'inherit_errexit'] : ['expand_aliases']
  const always = ['braceexpand', 'hashall', 'interactive-comments', 'patsub_replacement']
  // bash-completion turns on extglob.
  return isInteractive ? [...always, 'emacs', 'expand_aliases', 'extglob', 'history', 'monitor'] : always
}
