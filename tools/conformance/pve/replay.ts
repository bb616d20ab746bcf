/** Replays recordings of Proxmox VE's tools in the simulator, at the recorded seconds, and compares each step. */
import { isReadOnly } from '#course/how-to/read-only.ts';
import type { ScenarioResult, StepResult } from '../result.ts';
import { type Compared, compareCommand, NamePairs } from './compare.ts';
import { type PveLab, type Typed, USUAL_ANSWERS } from './lab.ts';
import type { CommandEntry, HostCommand, PveEntry, PveRecording } from './read.ts';
import { openLab } from './start.ts';

/** How much earlier or later the simulator may show a state, or reset a node. The real nodes shared two cores. */
export const TOLERANCE_S = 20;
const TOLERANCE_MS = TOLERANCE_S * 1000;
/** The interval at which a command that only reads is repeated within the tolerance. */
const RETRY_MS = 3000;
/** The longest time that a real command took to load, before it did anything. */
const LOADING_S = 5;
/** A command, boot or shutdown that takes this much longer than the real one counts as hanging. */
const HANGING_MS = 180_000;

type Event = Extract<PveEntry, { kind: 'event' }>;

function failedStep(step: number, command: string, expected: string, actual: string): StepResult {
  return { step, command, expected, actual, isEqual: false };
}

/** Plays the recordings of one chain in turn. A step's number is its line in the recording. */
class Replay {
  #lab: PveLab;
  /** The simulator's time at second 0. */
  readonly #zeroMs: number;
  readonly #names = new NamePairs();
  #steps: StepResult[] = [];
  /** The commands that were still running on the real nodes when the latest entry began. */
  #pending: { readonly entry: CommandEntry; readonly typed: Typed; readonly endMs: number }[] = [];
  /** The simulator's resets that the recording accounts for, as `HOST TIME`. */
  readonly #knownResets = new Set<string>();
  /** The end of the latest real command that changed something. What follows cannot have seen an earlier state. */
  #changedMs = 0;

  constructor(lab: PveLab) {
    this.#lab = lab;
    this.#zeroMs = lab.nowMs;
  }

  play(recording: PveRecording, later: readonly PveEntry[]): readonly StepResult[] {
    this.#steps = [];
    for (const entry of recording.entries) {
      if (entry.kind === 'note' || entry.kind === 'followed') continue;
      this.#finishCommands(entry.atS);
      if (entry.kind === 'event') this.#await(entry);
      else if (entry.kind === 'command') this.#command(entry);
      else this.#change(entry);
    }
    this.#finishCommands(Number.POSITIVE_INFINITY);
    const endMs = this.#msOf(recording.entries.at(-1)?.atS ?? 0);
    this.#lab.waitUntil(later.length > 0 ? endMs - TOLERANCE_MS : endMs);
    this.#reportOtherResets(later);
    return this.#steps.toSorted((a, b) => a.step - b.step);
  }

  #msOf(atS: number): number {
    return this.#zeroMs + 1000 * atS;
  }

  #change(entry: Extract<PveEntry, { kind: 'action' | 'setup' | 'web' }>): void {
    if (entry.kind === 'web' && entry.same.length === 0) return;
    this.#lab.waitUntil(this.#msOf(entry.atS));
    if (entry.kind === 'web') for (const same of entry.same) this.#click(entry.line, same);
    else if (entry.kind === 'setup') this.#lab.run(entry.host, entry.command);
    else {
      this.#lab.act(entry.text);
      const [, host] = /^fault reset (\w+)/.exec(entry.text) ?? [];
      if (host) this.#knownResets.add(`${host} ${this.#lab.nowMs}`);
    }
    this.#changedMs = this.#lab.nowMs;
  }

  /** Clicks print nothing to compare, so they count as a step only if the simulator lacks their command. */
  #click(line: number, { host, command }: HostCommand): void {
    this.#awaitBoot(host);
    const typed = this.#lab.type(host, this.#names.translate(command), USUAL_ANSWERS);
    this.#lab.waitUntil(this.#lab.nowMs + HANGING_MS, () => typed.result !== undefined);
    const refusal = typed.result?.output.find((text) => text.includes('not simulated yet'));
    if (refusal) this.#steps.push(failedStep(line, command, '(done in the web interface)', refusal));
  }

  #awaitBoot(host: string): void {
    const lab = this.#lab;
    lab.waitUntil(lab.nowMs + HANGING_MS, () => lab.world.os[host]?.boot !== 'booting');
  }

  #command(entry: CommandEntry): void {
    if (!entry.isCompared) return;
    const { host, command, answers, atS, durationS, exit } = entry;
    if (isReadOnly(command) && exit !== 'interrupted') {
      this.#record(this.#observe(entry));
      return;
    }
    const loadingS = exit === 'interrupted' ? 0 : Math.min(LOADING_S, durationS / 2);
    this.#lab.waitUntil(this.#msOf(atS + loadingS));
    if (exit !== 'off') this.#awaitBoot(host);
    const endMs = this.#lab.nowMs + 1000 * durationS + (exit === 'interrupted' ? 0 : HANGING_MS);
    this.#pending.push({
      entry,
      endMs,
      typed: this.#lab.type(host, this.#names.translate(command), answers),
    });
  }

  /** Waits for the commands that had ended on the real nodes by that second. Recorded seconds are rounded. */
  #finishCommands(atS: number): void {
    const ended = this.#pending.filter(({ entry }) => entry.atS + entry.durationS <= atS + 1);
    this.#pending = this.#pending.filter((one) => !ended.includes(one));
    for (const { entry, typed, endMs } of ended) {
      this.#record(compareCommand(entry, this.#lab.finish(typed, endMs)));
      this.#changedMs = this.#msOf(entry.atS + entry.durationS);
    }
  }

  #record({ step, names }: Compared): void {
    this.#steps.push(step);
    this.#names.learn(names);
  }

  /**
   * Repeats a command that only reads until it matches, within the tolerance. The repeats run on a copy, so that a
   * step that never matches does not delay the next one.
   */
  #observe(entry: CommandEntry): Compared {
    const tryOn = (lab: PveLab, atMs: number): Compared => {
      lab.waitUntil(atMs);
      const typed = lab.type(entry.host, this.#names.translate(entry.command), entry.answers);
      return compareCommand(entry, lab.finish(typed, lab.nowMs + HANGING_MS));
    };
    const dueMs = this.#msOf(entry.atS);
    let closest = tryOn(this.#lab, Math.max(dueMs - TOLERANCE_MS, this.#changedMs));
    if (closest.step.isEqual) return closest;
    const copy = this.#lab.fork();
    const lab = copy ?? this.#lab;
    const lastMs = copy ? dueMs + 1000 * entry.durationS + TOLERANCE_MS : dueMs;
    while (!closest.step.isEqual && lab.nowMs < lastMs) {
      const next = tryOn(lab, Math.min(lastMs, lab.nowMs + RETRY_MS));
      if (next.distance < closest.distance) closest = next;
    }
    if (closest.step.isEqual) this.#lab = lab;
    return closest;
  }

  /** The simulator's resets that no line of the recording has accounted for. */
  #otherResets(): readonly { readonly host?: string; readonly atMs: number }[] {
    return this.#lab.world.events.filter(
      ({ type, data, host, atMs }) =>
        type === 'hardware.power-off' &&
        'reason' in data &&
        data.reason === 'reset' &&
        atMs >= this.#zeroMs &&
        !this.#knownResets.has(`${host} ${atMs}`),
    );
  }

  #await({ event, host, atS, line }: Event): void {
    const lab = this.#lab;
    const dueMs = this.#msOf(atS);
    if (event !== 'watchdog-reset') {
      lab.waitUntil(dueMs + HANGING_MS, () => lab.world.os[host]?.boot !== 'shutting-down');
      return;
    }
    const bootCount = lab.world.os[host]?.bootCount;
    const find = () => this.#otherResets().find((one) => one.host === host);
    if (!find()) lab.waitUntil(dueMs + TOLERANCE_MS, () => lab.world.os[host]?.bootCount !== bootCount);
    const reset = find();
    if (reset) this.#knownResets.add(`${host} ${reset.atMs}`);
    this.#steps.push({
      step: line,
      command: `watchdog-reset ${host}`,
      expected: `reset at second ${atS}`,
      actual: reset ? `reset at second ${Math.round((reset.atMs - this.#zeroMs) / 1000)}` : 'no reset',
      isEqual: reset !== undefined && Math.abs(reset.atMs - dueMs) <= TOLERANCE_MS,
    });
  }

  /** Counts resets that the real nodes did not have as step 0. One that a later recording has is left to it. */
  #reportOtherResets(later: readonly PveEntry[]): void {
    const isRecorded = (host: string | undefined, atMs: number) =>
      later.some(
        (one) =>
          one.kind === 'event' && one.host === host && Math.abs(this.#msOf(one.atS) - atMs) <= TOLERANCE_MS,
      );
    for (const { host, atMs } of this.#otherResets().filter((one) => !isRecorded(one.host, one.atMs))) {
      this.#knownResets.add(`${host} ${atMs}`);
      const actual = `reset at second ${Math.round((atMs - this.#zeroMs) / 1000)}`;
      this.#steps.push(failedStep(0, `watchdog-reset ${host}`, 'no reset', actual));
    }
  }
}

/** A recording and those that it continues, the first one first. */
function chainOf(recording: PveRecording, all: readonly PveRecording[]): readonly PveRecording[] {
  const chain = [recording];
  for (let first = recording; first.continues; chain.unshift(first)) {
    const wanted: string = first.continues;
    const before = all.find(({ name }) => name === wanted);
    if (!before || chain.includes(before))
      throw new Error(`${first.name} continues ${wanted}, which ${before ? 'forms a loop' : 'is missing'}.`);
    first = before;
  }
  return chain;
}

/** Why a recording is not replayed. The reason also holds for those that continue it. */
export function whyUnreplayed(recording: PveRecording, all: readonly PveRecording[]): string | undefined {
  return chainOf(recording, all).find(({ unreplayed }) => unreplayed)?.unreplayed;
}

/** Replays the `selected` recordings, after those of `all` that they continue. */
export function replayPve(all: readonly PveRecording[], selected = all): ScenarioResult[] {
  const replayable = all.filter((one) => !whyUnreplayed(one, all));
  const results = new Map<PveRecording, readonly StepResult[]>();
  for (const last of replayable.filter(
    ({ name }) => !replayable.some(({ continues }) => continues === name),
  )) {
    const chain = chainOf(last, all);
    const [first = last] = chain;
    const count = chain.findLastIndex((one) => selected.includes(one) && !results.has(one)) + 1;
    if (count === 0) continue;
    const replay = new Replay(
      openLab(
        first,
        chain.flatMap(({ entries }) => entries),
      ),
    );
    for (const [at, recording] of chain.slice(0, count).entries()) {
      const steps = replay.play(recording, chain[at + 1]?.entries ?? []);
      if (!results.has(recording)) results.set(recording, steps);
    }
  }
  return selected.flatMap((recording) => {
    const steps = results.get(recording);
    return steps?.length ? { scenario: recording.name, steps } : [];
  });
}
