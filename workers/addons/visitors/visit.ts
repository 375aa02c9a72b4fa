import type { Http } from '../../protocols/http.ts'
import type { Host } from '../../simulation/host.ts'
import type { Plan } from './plan.ts'

/** A visitor turns away when there is no answer by then. */
const patienceMs = 5_000
/** Of so many visits is said how many went wrong. */
const remembered = 20

/** Goes there again and again, and tells how it went. */
export function visit(host: Host, { service, perSecond, doors }: Plan): void {
  let answered = 0
  /** What went wrong with the newest visits; '': nothing. */
  let newest: readonly string[] = []
  const tell = () => {
    const wrong = newest.filter((trouble) => trouble !== '')
    const [last, failed, trouble] = [newest.length, wrong.length, wrong.at(-1) ?? '']
    host.trace.state({ service, perSecond, answered, last, failed, trouble })
  }
  const leave = (trouble: string) => {
    if (trouble === '') answered += 1
    newest = [...newest, trouble].slice(-remembered)
    tell()
  }
  const [namespace = '', name = ''] = service.split('/')
  const headers = { host: `${name}.${namespace}.example`, 'user-agent': 'Mozilla/5.0', accept: 'text/html' }
  const goThere = () =>
    host.network.ask<Http>(
      'http',
      host.random.pick(doors),
      { method: 'GET', path: '/', headers, body: '' },
      ({ status }) => leave(status < 500 ? '' : String(status)),
      (error) => leave(error.message),
      { timeoutMs: patienceMs },
    )
  tell()
  host.clock.every(1000 / perSecond, goThere, 0)
}
