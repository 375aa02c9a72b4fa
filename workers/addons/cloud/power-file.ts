/** Where the provider's hypervisors note whether a machine is on. */
export function powerFile(machine: string): string {
  return `/var/lib/cloud/power/${machine}`
}
