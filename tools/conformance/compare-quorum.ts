/**
 * Compares a step of a quorum recording (output captured from real corosync and pmxcfs) with the simulator's output.
 */
import { RelativeCounters } from './counters.ts';
import { normaliseOutput } from './normalise-quorum.ts';
import type { ObservedNode } from './recording.ts';
import { RingPairs } from './ring-pairs.ts';
import { isWithin, type SecondsRange } from './timing.ts';
import { formatCommandOutput } from './unreplayed.ts';

export interface Comparison {
  readonly expected: string;
  readonly actual: string;
  readonly isEqual: boolean;
}

interface CommandOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exit: number;
}

/**
 * Matches the measured duration of a blocked write. The recorded and the simulated value must both be within the time
 * that corosync needs to recover from a lost token.
 */
const BLOCKED_WRITE_SECONDS = /^(\d+\.\d\d) s$/m;

/** Compares the steps of one scenario in order, and tracks ring ids and counters across them. */
export class QuorumComparator {
  readonly #rings = new RingPairs();
  readonly #expectedCounters = new RelativeCounters();
  readonly #actualCounters = new RelativeCounters();

  /**
   * Compares a command's stdout, stderr and exit status. `process` identifies the pmxcfs process by host and start
   * time.
   */
  output(
    command: string,
    process: string,
    recorded: CommandOutput,
    simulated: CommandOutput,
    blockedWriteRange: SecondsRange | undefined,
  ): Comparison {
    const recordedPlain = formatCommandOutput(recorded);
    const aligned = this.#rings.align(recordedPlain, formatCommandOutput(simulated));
    const expected = this.#expectedCounters.toRelative(process, normaliseOutput(command, recordedPlain));
    const actual = this.#actualCounters.toRelative(process, normaliseOutput(command, aligned));
    return {
      expected,
      actual,
      isEqual: expected === actual && this.#hangsAlike(recordedPlain, aligned, blockedWriteRange),
    };
  }

  #hangsAlike(recorded: string, simulated: string, range: SecondsRange | undefined): boolean {
    const [, recordedS] = BLOCKED_WRITE_SECONDS.exec(recorded) ?? [];
    const [, simulatedS] = BLOCKED_WRITE_SECONDS.exec(simulated) ?? [];
    if (recordedS === undefined || range === undefined) return true;
    return isWithin(range, Number(recordedS)) && isWithin(range, Number(simulatedS));
  }

  /** Compares the parsed status of every node that runs corosync. */
  observed(recorded: Record<string, ObservedNode>, simulated: Record<string, ObservedNode>): Comparison {
    const aligned = Object.fromEntries(
      Object.entries(simulated).map(([node, status]) => [node, this.#alignRing(recorded[node], status)]),
    );
    const expected = observedText(recorded);
    const actual = observedText(aligned);
    return { expected, actual, isEqual: expected === actual };
  }

  #alignRing(recorded: ObservedNode | undefined, simulated: ObservedNode): ObservedNode {
    const { ring_id: recordedId } = recorded ?? {};
    const { ring_id: simulatedId } = simulated;
    if (recordedId === undefined || simulatedId === undefined || !this.#rings.accept(recordedId, simulatedId))
      return simulated;
    return { ...simulated, ring_id: recordedId };
  }
}

function nodeText(node: string, status: ObservedNode): string {
  const facts = Object.entries(status)
    .filter(([key]) => key !== 'members')
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`);
  const members = (status.members ?? []).map(
    (member) =>
      `  ${member.nodeid} ${member.name} votes=${member.votes} ${member.qdevice ?? '-'} local=${member.local}`,
  );
  return [`${node}: ${facts.join(' ')}`, ...members].join('\n');
}

function observedText(nodes: Record<string, ObservedNode>): string {
  return Object.entries(nodes)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([node, status]) => nodeText(node, status))
    .join('\n');
}
