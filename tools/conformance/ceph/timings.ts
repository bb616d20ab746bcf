/**
 * Extracts the recorded and simulated timings of a Ceph scenario: the client's write stalls and the monitors'
 * decisions.
 */
import { CEPH_TOLERANCES, type Fact } from './facts.ts';
import { type CephLab, CLIENT_HOST } from './lab.ts';
import { type CephEntry, secondsOf } from './recording.ts';

export interface FactsToCompare {
  readonly recorded: readonly Fact[];
  readonly simulated: readonly Fact[];
}

const timingFact = (text: string, value: number): Fact => ({
  text,
  value,
  tolerance: CEPH_TOLERANCES.seconds,
});

function clientFacts(isWaiting: boolean, stalls: readonly number[]): readonly Fact[] {
  const long = stalls.filter((seconds) => seconds > CEPH_TOLERANCES.seconds);
  return [
    { text: isWaiting ? 'the client waits' : 'the client writes' },
    ...long.map((s) => timingFact('a write waited, s', s)),
  ];
}

/**
 * Returns the recorded and simulated client state: whether it is writing, and the duration of each write stall that
 * has ended since the simulator event numbered `seenSeq`.
 */
export function extractClientFacts(
  { world }: CephLab,
  entry: CephEntry & { kind: 'client' },
  seenSeq: number,
): FactsToCompare {
  const stalls: number[] = [];
  let stalledAtMs: number | undefined;
  for (const event of world.events) {
    if (event.type !== 'ceph.io' || event.host !== CLIENT_HOST) continue;
    if (stalledAtMs !== undefined && event.seq > seenSeq) stalls.push((event.atMs - stalledAtMs) / 1000);
    stalledAtMs = 'stalled' in event.data && event.data.stalled.length > 0 ? event.atMs : undefined;
  }
  const recorded = [...entry.output.matchAll(/after (\S+) s$/gm)].map(([, seconds]) => Number(seconds));
  return {
    recorded: clientFacts(entry.atS - entry.lastWriteS > CEPH_TOLERANCES.seconds, recorded),
    simulated: clientFacts(stalledAtMs !== undefined, stalls),
  };
}

const DECISIONS = [
  [/is new leader/, 'new quorum'],
  [/osd\.\d+ failed/, 'OSD down'],
  [/Marking osd\.\d+ out/, 'OSD out'],
] as const;

/**
 * Returns the monitors' decisions (new quorum, OSD down, OSD out) in a cluster log excerpt and in the simulation,
 * timed in seconds after the action at `actionMs`.
 */
export function extractLogFacts(
  { world }: CephLab,
  entry: CephEntry & { kind: 'log' },
  actionMs: number,
): FactsToCompare {
  const lines = entry.output
    .split('\n')
    .map((line) => ({ line, afterS: secondsOf(line.slice(0, 8)) - entry.actionS }));
  const recorded = lines.flatMap(({ line, afterS }) =>
    DECISIONS.filter(([pattern]) => pattern.test(line)).map(([, name]) =>
      timingFact(`${name} after s`, afterS),
    ),
  );
  const endMs = actionMs + 1000 * (Math.max(...lines.map(({ afterS }) => afterS)) + CEPH_TOLERANCES.seconds);
  const simulated = world.events.flatMap(({ type, atMs, data }) => {
    const name =
      type === 'ceph.quorum' ? 'new quorum' : type === 'ceph.osd' && 'state' in data && `OSD ${data.state}`;
    const isDecision = atMs >= actionMs && atMs <= endMs && DECISIONS.some(([, other]) => other === name);
    return isDecision ? timingFact(`${name} after s`, (atMs - actionMs) / 1000) : [];
  });
  return { recorded, simulated };
}
