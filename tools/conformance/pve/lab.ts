/** The simulated machines on which a recording is replayed. "Lab" here means these machines, not a course lab. */
import type { World } from '#course/exercise/exercise.ts';
import { runFrom } from '#course/judge/baseline.ts';
import { parseFault } from '#course/script/directives.ts';
import { shellWorld } from '#shell/simulation.ts';
import type { OutputChunk, ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import { ROOT_PASSWORD } from '#simulator/scenarios/root-password.ts';
import type { CommandEntry } from './read.ts';

/** Root's password on the recorded machines. */
const RECORDED_PASSWORD = 'quorate-lab';
const TERMINAL = { columns: 200, rows: 50 };
const RUN_LIMIT_MS = 600_000;
const CONTROL_CODE = new RegExp(`${String.fromCharCode(27)}\\[[\\d;?]*[A-Za-z]`, 'g');

/** What the dialogs of the web interface, and setup lines, answer. */
export const USUAL_ANSWERS: CommandEntry['answers'] = [
  { prompt: 'assword', text: RECORDED_PASSWORD },
  { prompt: 'yes/no', text: 'yes' },
];

/** The test machines already had all dependencies, so only the simulated apt asks this. */
const APT_ANSWER = { prompt: '[Y/n]', text: 'y' };

export type Result = Pick<CommandEntry, 'output' | 'exit'>;

/** A command that was typed into a terminal of its own. `result` is set when it has ended. */
export interface Typed {
  readonly session: string;
  readonly outputFrom: number;
  readonly answers: CommandEntry['answers'][number][];
  result?: Result;
}

const isShellPrompt = ({ stream, text }: OutputChunk): boolean =>
  stream === 'prompt' && /^root@\S+# $/.test(text);

export class PveLab {
  readonly #simulation: Simulation<ShellWorld>;
  readonly #spec: ClusterSpec;
  #running: Typed[] = [];
  /** The new names of network cards, by `HOST CARD`. They take effect at the host's next boot. */
  #renamed = new Map<string, { readonly name: string; readonly bootCount: number }>();

  /** Starts from a copy of `world`, whose machines `spec` describes. */
  constructor(world: World, spec: ClusterSpec) {
    this.#simulation = runFrom(world);
    this.#spec = spec;
  }

  get world(): World {
    return this.#simulation.world;
  }

  get nowMs(): number {
    return this.#simulation.nowMs;
  }

  /** An independent copy. Undefined while a command is running. */
  fork(): PveLab | undefined {
    if (this.#running.length > 0) return undefined;
    const world = this.#simulation.snapshot();
    const copy = world && new PveLab(world, this.#spec);
    if (copy) copy.#renamed = new Map(this.#renamed);
    return copy;
  }

  wait(ms: number): void {
    this.waitUntil(this.nowMs + ms);
  }

  /** Lets time pass until `endMs`, or until `isDone`, and answers the questions of running commands meanwhile. */
  waitUntil(endMs: number, isDone?: () => boolean): void {
    while (this.nowMs < endMs && !isDone?.()) {
      if (isDone || this.#running.length > 0 || this.#renamed.size > 0)
        this.#simulation.advanceToNextTimer(endMs - this.nowMs);
      else this.#simulation.apply({ kind: 'advance', ms: endMs - this.nowMs });
      this.#attend();
    }
  }

  /** Types a command into a new login, and returns without waiting for it. */
  type(host: string, command: string, answers: CommandEntry['answers']): Typed {
    let session = host;
    while (this.#running.some((one) => one.session === session)) session += '+';
    delete this.world.shell.sessions[session];
    this.#simulation.apply({ kind: 'shell.open', session, host, ...TERMINAL });
    const typed: Typed = { session, outputFrom: this.world.output.length, answers: [...answers] };
    if (command.includes('apt install')) typed.answers.push(APT_ANSWER);
    if (this.#modeOf(typed) === 'closed') return { ...typed, result: { output: [], exit: 'off' } };
    this.#running.push(typed);
    this.#simulation.apply({ kind: 'shell.line', session, text: this.#withOwnPassword(command) });
    this.#attend();
    return typed;
  }

  /** Waits for a command, and presses Ctrl-C if it has not ended by `endMs`. */
  finish(typed: Typed, endMs: number): Result {
    this.waitUntil(endMs, () => typed.result !== undefined);
    if (typed.result) return typed.result;
    this.#simulation.apply({ kind: 'shell.key', session: typed.session, key: 'ctrl-c' });
    return this.#end(typed, 'interrupted');
  }

  run(host: string, command: string): Result {
    return this.finish(this.type(host, command, USUAL_ANSWERS), this.nowMs + RUN_LIMIT_MS);
  }

  /**
   * Does to the machines what a recording's `@` line says.
   * @throws RangeError for an unknown action
   */
  act(text: string): void {
    const [verb, host = '', ...words] = text.split(' ');
    if (verb === 'fault') this.#fault(text.slice('fault '.length));
    else if (verb === 'reinstall') this.#reinstall(host, words.includes('keep-pool'));
    else if (verb === 'rename-port')
      this.#renamed.set(`${host} ${words[0]}`, {
        name: words[1] ?? '',
        bootCount: this.world.os[host]?.bootCount ?? 0,
      });
    else throw new RangeError(`The action '${text}' is not known.`);
    this.#attend();
  }

  #fault(text: string): void {
    const fault = parseFault(text);
    const named =
      'nic' in fault ? { ...fault, nic: this.#cardOf(fault.host, fault.nic)?.name ?? fault.nic } : fault;
    this.#simulation.apply({ kind: 'hardware.fault', fault: named });
  }

  /** A network card, by its present name or the one that it had at first. */
  #cardOf(host: string, name: string) {
    const network = this.#spec.networks.find(({ nic }) => nic === name)?.name;
    return this.world.hardware.hosts[host]?.nics.find((nic) => nic.network === network || nic.name === name);
  }

  /** The simulator has no installer, so the host's state is replaced by that of a new machine. */
  #reinstall(host: string, keepsPool: boolean): void {
    this.#fault(`power-off ${host}`);
    const hosts = this.#spec.hosts.map(({ packages, enabledUnits, ...one }) => ({ ...one, isOff: true }));
    const fresh = shellWorld({ ...this.#spec, hosts, cluster: undefined, pveFiles: undefined }, 1);
    const { os, zfs, hardware, pmxcfs, quorum, replication, tasks } = this.world;
    const bootCount = os[host]?.bootCount ?? 0;
    Object.assign(os, { [host]: { ...fresh.os[host], bootCount } });
    for (const byHost of [pmxcfs.hosts, quorum.ringCounters, replication, tasks]) delete byHost[host];
    if (!keepsPool && zfs[host]) {
      Object.assign(zfs, { [host]: fresh.zfs[host] });
      Object.assign(hardware.hosts[host] ?? {}, { disks: fresh.hardware.hosts[host]?.disks });
    }
    this.#fault(`power-on ${host}`);
  }

  #withOwnPassword(text: string): string {
    return text.replaceAll(RECORDED_PASSWORD, ROOT_PASSWORD);
  }

  #modeOf({ session }: Typed) {
    return this.world.shell.sessions[session]?.mode ?? 'closed';
  }

  #attend(): void {
    for (const typed of this.#running) this.#attendTo(typed);
    for (const [key, { name, bootCount }] of this.#renamed) {
      const [host = '', card = ''] = key.split(' ');
      if (this.world.os[host]?.bootCount === bootCount) continue;
      Object.assign(this.#cardOf(host, card) ?? {}, { name });
      this.#renamed.delete(key);
    }
  }

  #attendTo(typed: Typed): void {
    const { session, answers } = typed;
    const state = this.world.shell.sessions[session];
    if (state?.mode === 'question' || state?.mode === 'secret') {
      const shown = this.#chunksOf(typed);
      const asked = [state.promptText, shown.map(({ text }) => text).join('')];
      const at = asked
        .map((text) => answers.findIndex(({ prompt }) => text.includes(prompt)))
        .find((one) => one >= 0);
      const [answer] = at === undefined ? [] : answers.splice(at, 1);
      if (!answer) return;
      this.#simulation.apply({ kind: 'shell.line', session, text: this.#withOwnPassword(answer.text) });
      this.#attendTo(typed);
    } else if (state?.mode === 'prompt') this.#end(typed, state.lastExit);
    else if (state?.mode === 'closed')
      // A command such as `reboot` returns to the prompt before the login ends.
      this.#end(typed, this.#chunksOf(typed).some(isShellPrompt) ? state.lastExit : 'killed');
  }

  #chunksOf({ session, outputFrom }: Typed): readonly OutputChunk[] {
    return this.world.output.slice(outputFrom).filter((chunk) => chunk.session === session);
  }

  #end(typed: Typed, exit: Result['exit']): Result {
    const chunks = this.#chunksOf(typed);
    const promptAt = chunks.findIndex(isShellPrompt);
    const shown = chunks
      .slice(chunks[0]?.stream === 'echo' ? 1 : 0, promptAt < 0 ? undefined : promptAt)
      .map(({ text }) => text)
      .join('')
      .replace(CONTROL_CODE, '')
      .replace(/\n+$/, '');
    const output =
      shown === '' ? [] : shown.split(/\r*\n/).map((line) => line.replace(/^.*\r(?!$)|\r$/gs, ''));
    this.#running = this.#running.filter((one) => one !== typed);
    typed.result = { output, exit };
    return typed.result;
  }
}
