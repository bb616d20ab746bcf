/** Whatever is stopped or damaged, no Proxmox VE command ends in an internal exception. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ensureSession } from '#course/script/directives.ts';
import { kindOf } from '#course/web-interface/menus.ts';
import { isWebInterfaceUp } from '#course/web-interface/press.ts';
import { shellDefinition } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { Simulation } from '#simulator/kernel/simulation.ts';
import { clusterView } from '#widgets/workbench/picture/model/cluster.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';
import { interfaceModelOf, panelOf } from '#widgets/workbench/web-interface/view-model.ts';
import { openShell } from '../../support/shell.ts';
import { CREATE_CONTAINER, pveCommands } from './pve-commands.ts';
import { REPLICATED_VM } from './scripts.ts';

const ROUNDS = Number(process.env.DAMAGE_ROUNDS ?? 6);
const TIMEOUT_MS = 10_000;

const healthy = openShell('pair-qdevice').play(
  REPLICATED_VM,
  CREATE_CONTAINER,
  `PMX1# ha-manager add vm:100; ha-manager rules add node-affinity sample --resources vm:100 --nodes PMX1
  PMX1# pct snapshot 101 sample; sleep 60; qm status 100; pct status 101
  => running
  => stopped`,
).simulation;

const { os, pmxcfs } = healthy.world;
const files = [
  ...Object.entries(os.PMX1?.files ?? {}),
  ...Object.entries(pmxcfs.hosts.PMX1?.database.entries ?? {}).map(
    ([path, entry]) => [`/etc/pve/${path}`, entry] as const,
  ),
].flatMap(([path, { kind }]) => (kind === 'file' && !path.startsWith('/var/lib/vz/') ? [path] : []));

const FILE_DAMAGES = [
  'rm FILE',
  ': > FILE',
  'echo "{ broken: [" > FILE',
  'echo null > FILE',
  'echo {} > FILE',
  'truncate -s 40 FILE',
  'sed -i s/[0-9]/x/g FILE',
  'rm FILE; mkdir FILE',
];

/** Stopping one of these units makes most commands fail at their first check, so each gets its own round. */
const MASKING = ['pve-cluster', 'corosync', 'networking', 'watchdog-mux'];

const damages = fc
  .tuple(
    ...files.map((path) => fc.constantFrom(...FILE_DAMAGES.map((way) => way.replaceAll('FILE', path)))),
    ...Object.keys(os.PMX1?.units ?? {})
      .filter((unit) => !MASKING.includes(unit))
      .map((unit) => fc.constant(`systemctl stop ${unit}`)),
  )
  .chain((all) => fc.shuffledSubarray(all, { minLength: all.length }));

const [shuffled = []] = await fc.sample(fc.noBias(damages), { numRuns: 1 });
const rounds = [
  ...MASKING.map((unit) => [`systemctl stop ${unit}`]),
  ...Array.from({ length: ROUNDS }, (_, round) => shuffled.filter((_line, at) => at % ROUNDS === round)),
];

const definition = shellDefinition('pair-qdevice', 1);

/** Unlike `fork`, this does not replay the journal. */
function copyOf({ world }: Simulation<ShellWorld>): Simulation<ShellWorld> {
  return new Simulation({ ...definition, start: () => definition.clone(world) }, { keepsCheckpoints: false });
}

/** Computes the cluster picture and every page of the web interface. */
function renderViews({ world }: Simulation<ShellWorld>): void {
  clusterView(world, 'en');
  if (!isWebInterfaceUp(world, 'PMX2')) return;
  const picture = interfaceModelOf({ world, host: 'PMX2', text: clusterViewTexts('en') }, 'server');
  const open = (resource: string, page?: string) =>
    panelOf(picture, { resource, pages: { [kindOf(resource)]: page } }, false);
  for (const { id } of picture.items) for (const page of open(id).menu) open(id, page.id);
}

test.each(rounds.map((lines, round) => ({ lines, round })))('round $round', ({ lines }) => {
  const damaged = openShell(copyOf(healthy)).play(...lines.map((line) => `PMX1# ${line}`)).simulation;
  if (damaged.world.os.PMX1?.boot !== 'up') openShell(damaged).play('@ advance 3m');
  ensureSession(damaged, 'PMX1');
  expect(damaged.world.shell.sessions.PMX1?.mode).toBe('prompt');
  const failures: unknown[] = [];
  let run = copyOf(damaged);
  for (const text of pveCommands) {
    const from = run.world.events.length;
    openShell(run).run('PMX1', text, TIMEOUT_MS);
    const events = run.world.events.slice(from);
    failures.push(
      ...events.flatMap(({ type, data }) => (type === 'shell.program-failed' ? [{ text, data }] : [])),
    );
    // Start over after a command that has changed the cluster or still waits.
    if (
      run.world.shell.sessions.PMX1?.mode !== 'prompt' ||
      events.some(({ type }) => !type.startsWith('shell.'))
    )
      run = copyOf(damaged);
  }
  expect(failures, lines.join('\n')).toEqual([]);
  renderViews(damaged);
  // The daemons must also keep running with the damage, and start with it after a reboot.
  renderViews(
    openShell(damaged).play('@ advance 2m', '@ fault reset PMX1', '@ advance 4m', 'PMX1# journalctl -n 1')
      .simulation,
  );
});
