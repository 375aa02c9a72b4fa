import { currentCluster } from '../cluster/cluster-store.ts'
import { useWalkthrough } from './walkthrough.ts'
