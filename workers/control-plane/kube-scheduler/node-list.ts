import type { ChangeLog } from './change-log.ts'
import type { NodeInfo } from './node-info.ts'

/** The view of the node cache that its own indexes and filters read. */
export type NodeList = {
  readonly list: readonly NodeInfo[]
  readonly listVersion: number
  readonly changes: ChangeLog<NodeInfo>
}
