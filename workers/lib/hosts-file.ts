// Names in /etc/hosts.

/** The address of a name, by the text of the file. */
export function addressIn(hosts: string, name: string): string | undefined {
  for (const line of hosts.split('\n')) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/)
    if (names.includes(name)) return address
  }
  return undefined
}
