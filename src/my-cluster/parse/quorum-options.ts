/** Names the quorum options that the simulation lacks, and determines which of its results they leave open. */
import type { Inventory } from '../inventory.ts';
import { votesOf } from './expected-votes.ts';
import type { Paste } from './paste.ts';

type Doubt = NonNullable<Inventory['quorumDoubts']>[number];

/** The options, as `key: value`, that are simulated or that affect no outcome. */
const COVERED = [
  /^(?:provider: corosync_votequorum|model: net|algorithm: (?:ffsplit|lms))$/,
  /^(?:two_node|auto_tie_breaker|wait_for_all): [01]$/,
  /^(?:last_man_standing|allow_downscale|expected_votes_tracking|master_wins): 0$/,
  /^(?:auto_tie_breaker_node|tie_breaker): lowest$/,
  /^(?:keep_active_partition_tie_breaker: on|heuristics mode: off)$/,
  // With any value, such as `sync_timeout: 30000` or `heuristics interval: 5000`.
  /^(?:host|port|tls|votes|force_ip_version|\w*timeout|\w*_window|heuristics (?!mode)\S+): .*$/,
];
/** The options that Corosync does not combine with a QDevice. */
const WITHOUT_QDEVICE = /^(?:two_node|last_man_standing|auto_tie_breaker|allow_downscale): 1$/;

/** The setting that Corosync does not combine with this option, if the paste has one. */
function conflictOf(option: string, { quorumOptions, settings }: Paste): string | undefined {
  if (quorumOptions.has('model')) return WITHOUT_QDEVICE.test(option) ? 'device' : undefined;
  return option === 'two_node: 1' && settings.autoTieBreaker ? 'auto_tie_breaker: 1' : undefined;
}

function isCovered(key: string, value: string, nodeVotes: number, paste: Paste): boolean {
  const { isLms, links, autoTieBreaker } = paste.settings;
  const deviceVotes = isLms ? nodeVotes - 1 : 1;
  const totalVotes = nodeVotes + (paste.quorumOptions.has('model') ? deviceVotes : 0);
  if (key === 'expected_votes') return Number(value) === totalVotes;
  // A QDevice without a vote has a warning of its own. Without `links`, no node list was pasted to check against.
  if (key === 'device votes') return value === '0' || links === undefined || Number(value) === deviceVotes;
  // With an odd number of votes, only `wait_for_all` keeps the tie breaker on. That case is not simulated.
  const isOddTieBreaker = key === 'wait_for_all' && value === '1' && autoTieBreaker && nodeVotes % 2 === 1;
  return !isOddTieBreaker && COVERED.some((pattern) => pattern.test(`${key}: ${value}`));
}

/** The results that the option can change: those of a tie, of a further node's loss, or any. */
function doubtOf(key: string): Doubt {
  if (/tie_breaker|heuristics/.test(key)) return 'tie';
  return /^(?:last_man_standing|allow_downscale)/.test(key) ? 'nextLoss' : 'any';
}

export function resolveQuorumOptions(paste: Paste, nodes: Inventory['nodes']): Inventory['quorumDoubts'] {
  const doubts = new Set<Doubt>();
  for (const [key, { value, line }] of paste.quorumOptions) {
    const text = `${key}: ${value}`;
    const conflict = conflictOf(text, paste);
    if (conflict) {
      paste.flaws.push({ kind: 'rejected', line, text: `${text}, ${conflict}` });
      doubts.add('any');
    } else if (!isCovered(key, value, votesOf(nodes), paste)) {
      paste.flaws.push({ kind: 'option', line, text });
      doubts.add(doubtOf(key));
    }
  }
  return doubts.size > 0 ? [...doubts] : undefined;
}
