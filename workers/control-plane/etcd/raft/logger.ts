// The logger of a Raft member. Its messages match those of etcd-io/raft, which prints member IDs in hexadecimal.

export type Logger = {
  debug(line: string): void
  info(line: string): void
  warning(line: string): void
  error(line: string): void
}

export function hex(member: number): string {
  return member.toString(16)
}
