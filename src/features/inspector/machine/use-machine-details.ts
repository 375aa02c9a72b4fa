import { useEffect, useState } from 'react'
import { machineDetails } from '#src/bridge/commands.ts'
import type { MachineDetails, MachineQuery } from '#workers/contract/machine-details.ts'

const refreshMs = 700

/** Polls a machine. Undefined until the first response to this query. */
export function useMachineDetails(
  machine: string,
  type: Exclude<MachineQuery['type'], 'kubeconfig'>,
  path = '/',
): MachineDetails | undefined {
  const key = `${machine} ${type} ${path}`
  const [response, setResponse] = useState<{ readonly key: string; readonly details: MachineDetails }>()
  useEffect(() => {
    let isCurrent = true
    const poll = async (): Promise<void> => {
      if (!isCurrent) return
      const details = await machineDetails(machine, type === 'path' ? { type, path } : { type }).catch(
        ({ message }: Error): MachineDetails => ({ type: 'error', message }),
      )
      if (isCurrent) setResponse({ key, details })
      setTimeout(() => void poll(), refreshMs)
    }
    void poll()
    return () => {
      isCurrent = false
    }
  }, [key, machine, type, path])
  return response?.key === key ? response.details : undefined
}
