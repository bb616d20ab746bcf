/**
 * Plays shell scripts with inline assertions: `=> text` expects the previous line's output to contain the text, and
 * `!> text` expects it not to.
 */

import { expect } from 'vitest';
import { parseScriptLine, playLine } from '#course/script/play.ts';
import { startSimulation } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import type { JournalEntry, Simulation } from '#simulator/kernel/simulation.ts';

/** The shown session, and the last line with its output. */
interface View {
  session: string;
  line: string;
  output: string;
}

interface Run {
  readonly simulation: Simulation<ShellWorld>;
  readonly view: View;
}

interface SavedRun {
  readonly world: ShellWorld;
  readonly entries: readonly JournalEntry[];
  readonly view: View;
}

const FIRST_VIEW: View = { session: 'PMX1', line: '', output: '' };

function playScript({ simulation, view }: Run, script: string): void {
  for (const line of script.split('\n').map((text) => text.trim())) {
    if (line.startsWith('=> ')) expect(view.output, view.line).toContain(line.slice(3));
    else if (line.startsWith('!> ')) expect(view.output, view.line).not.toContain(line.slice(3));
    else {
      const parsed = parseScriptLine(line);
      if (parsed) Object.assign(view, { line, output: playLine(simulation, parsed, view) });
    }
  }
}

const setups = memoize((): { saved?: SavedRun } => ({}), 32);

/** A run after these scripts. Tests with the same setup get a copy, unless a command is still running at its end. */
function runAfter(scenario: string, scripts: readonly string[]): Run {
  const last = scripts.at(-1);
  if (last === undefined) return { simulation: startSimulation(scenario, 1), view: { ...FIRST_VIEW } };
  const setup = setups(JSON.stringify([scenario, scripts]));
  if (setup.saved) {
    const simulation = startSimulation(scenario, 1);
    simulation.resume(setup.saved.entries, setup.saved.world, () => undefined);
    return { simulation, view: { ...setup.saved.view } };
  }
  const run = runAfter(scenario, scripts.slice(0, -1));
  playScript(run, last);
  const { simulation, view } = run;
  const world = simulation.world.shell.coroutines.length === 0 && simulation.snapshot();
  if (world) setup.saved = { world, entries: [...simulation.journal.entries], view: { ...view } };
  return run;
}

/** Plays the scripts in order. Pass a setup that several tests share as a script of its own, so that it runs once. */
export function play(start: string | Simulation<ShellWorld>, ...scripts: string[]): Simulation<ShellWorld> {
  const isScenario = typeof start === 'string';
  const run = isScenario
    ? runAfter(start, scripts.slice(0, -1))
    : { simulation: start, view: { ...FIRST_VIEW } };
  for (const script of isScenario ? scripts.slice(-1) : scripts) playScript(run, script);
  expect(run.simulation.world.events.filter(({ type }) => type === 'shell.program-failed')).toEqual([]);
  return run.simulation;
}

/**
 * Returns script lines that edit corosync.conf as the admin guide does: edit a copy, raise its version, then rename
 * it.
 */
export function editCorosync(sed: string, version = 10): string {
  return `PMX1# cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new
    PMX1# sed -i -e '${sed}' -e 's/config_version: .*/config_version: ${version}/' /etc/pve/corosync.conf.new
    PMX1# cp /etc/pve/corosync.conf /etc/pve/corosync.conf.bak
    PMX1# mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf
    @ advance 20s`;
}

/** Returns script lines that wait 30 s and then assert the total votes seen by `host`. */
export function expectVotes(host: string, votes: number): string {
  return `@ advance 30s\n${host}# pvecm status\n=> Total votes:      ${votes}`;
}

export const JOIN = `PMX2# pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12
  PMX2# proxmox`;

export const REPLICATED_VM = `PMX1# zpool create tank mirror nvme0n1 nvme1n1
  PMX2# zpool create tank mirror nvme0n1 nvme1n1
  PMX1# pvesm add zfspool vmdata --pool tank
  PMX1# qm create 100 --scsi0 vmdata:1 --net0 virtio,bridge=vmbr0
  PMX1# pvesr create-local-job 100-0 PMX2
  PMX1# pvesr run --id 100-0 --verbose
  => end replication job`;
