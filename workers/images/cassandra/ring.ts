// Which nodes a Cassandra node knows of, and what others tell of them. Pure.
export type Member = {
  readonly id: string
  readonly seenMs: number
  /** What its own tables take: it holds no data. */
  readonly kib: number
}
export type Ring = Readonly<Record<string, Member>>

const maxNodes = 100

/** The ring with what another node tells, by address; the same ring when that is no ring: anybody may send something to the port. */
export function withNews(ring: Ring, text: string): Ring {
  const next: Record<string, Member> = { ...ring }
  for (const [address, member] of Object.entries(readRing(text))) {
    // A pod that came back has another address, and the same id.
    for (const [known, { id, seenMs }] of Object.entries(next))
      if (id === member.id && known !== address && seenMs < member.seenMs) delete next[known]
    if ((next[address]?.seenMs ?? -1) < member.seenMs && Object.keys(next).length < maxNodes) next[address] = member
  }
  return next
}

export function readRing(text: string): Ring {
  try {
    const ring = JSON.parse(text) as Ring
    const isMember = ({ id, seenMs, kib }: Member) =>
      typeof id === 'string' && typeof seenMs === 'number' && typeof kib === 'number'
    return typeof ring === 'object' && Object.values(ring).every(isMember) ? ring : {}
  } catch {
    return {}
  }
}
