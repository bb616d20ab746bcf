/**
 * Replays a recording of a real Ceph cluster on a simulated one (`lab`), at the recorded times, and compares each
 * observation.
 */
import { isExcludedCommand } from '../exclusions.ts';
import type { ScenarioResult, StepResult } from '../result.ts';
import { align } from '../zfs/align.ts';
import { executeCephAction } from './actions.ts';
import { type Fact, factsOf } from './facts.ts';
import { type CephLab, CLIENT_HOST, createCephLab } from './lab.ts';
import type { CephEntry, CephRecording } from './recording.ts';
import { extractClientFacts, extractLogFacts, type FactsToCompare } from './timings.ts';

const DEFAULT_DOWN_OUT_INTERVAL_S = 600;
const DEFAULT_TIMEOUT_S = 8;

/** Builds the cluster for a recording. Deviations from the default cluster are parsed from its title. */
function labFor(title: string): CephLab {
  const hasSixOsds = title.includes('six OSDs, one down and out');
  // If the real recovery was throttled, simulate more objects, so that it takes equally long.
  const contents = title.includes('osd_recovery_sleep')
    ? { objects: 12_800, writtenObjectsPerSecond: 0 }
    : { objects: 97, writtenObjectsPerSecond: 4 };
  const lab = createCephLab({ osdsPerHost: hasSixOsds ? 2 : 1, ...contents });
  if (hasSixOsds) lab.type('PMX3', 'systemctl stop ceph-osd@5; ceph osd out 5');
  lab.wait(60_000);
  return lab;
}

function compareCommand(lab: CephLab, { text, output }: CephEntry & { kind: 'command' }): FactsToCompare {
  const seconds = Number(/^\(no answer within (\d+) s/.exec(output)?.[1] ?? DEFAULT_TIMEOUT_S);
  const [, success] = /^rados .* && echo (\w+)$/.exec(text) ?? [];
  const command = text.replace(/ \| awk .*/, '');
  const viaNewClient = () => (lab.servesNewClient(seconds * 1000) ? success : undefined);
  const simulatedOutput = success ? viaNewClient() : lab.type(CLIENT_HOST, command, seconds * 1000);
  return {
    recorded: factsOf(command, output),
    simulated: factsOf(command, simulatedOutput ?? `(no answer within ${seconds} s)`),
  };
}

function matches(recorded: Fact | undefined, simulated: Fact | undefined): boolean {
  const distance = Math.abs((recorded?.value ?? 0) - (simulated?.value ?? 0));
  return recorded?.text === simulated?.text && distance <= (recorded?.tolerance ?? 0);
}

function resultOf(step: number, command: string, { recorded, simulated }: FactsToCompare): StepResult {
  const formatFacts = (facts: readonly Fact[]) =>
    facts.map(({ text, value }) => (value === undefined ? text : `${text}: ${Math.round(value)}`));
  const [expected, actual] = [formatFacts(recorded), formatFacts(simulated)];
  const lines = align(recorded.length, simulated.length, (a, b) => matches(recorded[a], simulated[b])).map(
    ({ recorded: a, shown: b }) => {
      if (a === undefined) return `+|${actual[b ?? 0]}`;
      return `${b === undefined ? '-' : ' '}|${expected[a]}`;
    },
  );
  const equalLines = lines.filter((line) => line.startsWith(' ')).length;
  const isEqual = equalLines === lines.length;
  const output = { equalLines, lines: lines.length, isMessageEqual: isEqual, difference: lines.join('\n') };
  return { step, command, expected: expected.join('\n'), actual: actual.join('\n'), isEqual, output };
}

export function replayCeph({ name, title, before, entries }: CephRecording): ScenarioResult {
  const lab = labFor(title);
  const { kernel } = lab.world;
  const frozen = new Set<string>();
  const outAfterS = Number(/interval cut to (\d+) s/.exec(title)?.[1] ?? DEFAULT_DOWN_OUT_INTERVAL_S);
  let clockOffsetMs = kernel.nowMs - 1000 * ((before[0] ?? entries[0])?.atS ?? 0);
  const lastSeq = () => lab.world.events.at(-1)?.seq ?? 0;
  let seenSeq = lastSeq();

  function perform({ atS, text }: CephEntry & { kind: 'action' }): void {
    executeCephAction(lab, frozen, text);
    if (text === 'recovery finished') clockOffsetMs = kernel.nowMs - 1000 * atS;
    if (outAfterS === DEFAULT_DOWN_OUT_INTERVAL_S) return;
    // The simulator's delay before a down OSD is marked out is fixed, so backdate a newly stopped OSD to shorten it.
    lab.wait(1000);
    for (const osd of text.startsWith('stop') ? lab.cluster.osds : []) {
      if (osd.downSinceMs !== undefined) osd.downSinceMs -= 1000 * (DEFAULT_DOWN_OUT_INTERVAL_S - outAfterS);
    }
  }

  function observe(
    entry: Exclude<CephEntry, { kind: 'action' }>,
  ): readonly [string, FactsToCompare] | undefined {
    if (entry.kind === 'log')
      return ['cluster log', extractLogFacts(lab, entry, clockOffsetMs + 1000 * entry.actionS)];
    if (entry.kind === 'command')
      return isExcludedCommand(entry.text) ? undefined : [entry.text, compareCommand(lab, entry)];
    const compared = extractClientFacts(lab, entry, seenSeq);
    seenSeq = lastSeq();
    // In these recordings, the frozen daemons were resumed as soon as the write stall had been measured.
    if (title.includes('How long writes stall')) executeCephAction(lab, frozen, 'thaw');
    return ['connected client', compared];
  }

  const steps: StepResult[] = [];
  for (const [at, entry] of [...before, ...entries].entries()) {
    lab.wait(Math.max(0, clockOffsetMs + 1000 * entry.atS - kernel.nowMs));
    if (entry.kind === 'action') perform(entry);
    const observed = entry.kind === 'action' ? undefined : observe(entry);
    if (observed && at >= before.length) steps.push(resultOf(at - before.length + 1, ...observed));
  }
  return { scenario: name, steps };
}
