export const raft = {
  title: 'Raft',
  quorum: (up: number, of: number, need: number) => `${up} of ${of} members are up. Quorum is ${need}.`,
  noQuorum: (up: number, of: number, need: number) =>
    `Only ${up} of ${of} members ${up === 1 ? 'is' : 'are'} up. Quorum is ${need}, so writes fail.`,
  leads: (name: string, term: number) => `${name} is the leader in term ${term}.`,
  nobodyLeads: (term: number) => `There is no leader. The latest term is ${term}.`,
  alone: 'This is the only member, so an entry is committed once it is on disk.',
  isUp: (name: string) => `${name} is up`,
  isDown: (name: string) => `${name} is down`,
  roles: {
    StateLeader: 'leader',
    StateFollower: 'follower',
    StateCandidate: 'candidate',
    StatePreCandidate: 'pre-candidate',
    down: 'down',
  },
  voted: (name: string) => `voted for ${name}`,
  member: (role: string, term: number) => `${role}, term ${term}`,
  lane: (name: string, last: number, commit: number, applied: number) =>
    `Log of ${name}: ${last} entries, committed up to ${commit}, applied up to ${applied}`,
  entry: (index: number, term: number) => `Entry ${index} of term ${term}`,
  committed: 'committed',
  waiting: 'not yet committed',
  numbers: 'Each number is the term of a log entry.',
}
