import { expect, test } from 'vitest';
import { parseCase } from '../../../src/course/drill/case-number.ts';
import { incidentOf } from '../../../src/course/drill/incident.ts';
import { simulationOf } from '../../../src/course/start/simulation.ts';
import type { ShellWorld } from '../../../src/shell/types.ts';
import { isEventOfType } from '../../../src/simulator/story/event-steps.ts';
import { loadTickets } from '../../../src/site/exercises/tickets.ts';
import {
  decodeZfsSandboxStart,
  startWithZfsSandbox,
} from '../../../src/widgets/workbench/scene/zfs-sandbox-link.ts';
import {
  fieldsOf,
  LINKS,
  linkKind,
  listedHosts,
  type Sample,
  SECOND_RELEASE,
  samplesOf,
} from '../../released/samples.ts';
import { openRun } from '../course/run/open-run.ts';

async function worldOf(sample: Sample): Promise<ShellWorld> {
  const fields = fieldsOf(sample);
  if (fields.run) return (await openRun(fields.run)).world;
  const bench = decodeZfsSandboxStart(fields);
  if (!bench.ok) throw new Error(bench.problem);
  return simulationOf(startWithZfsSandbox({ cluster: 'pair-qdevice' }, 'PMX1', bench.start)).world;
}

function brokenParts({ hardware }: ShellWorld): string[] {
  return Object.values(hardware.hosts).flatMap(({ name, power, disks, nics }) => [
    ...(power === 'off' ? [name] : []),
    ...disks.filter(({ isPulled }) => isPulled).map(({ device }) => `${name} ${device}`),
    ...nics
      .filter(({ cable }) => cable === 'unplugged')
      .map(({ network }) => `${name} ${hardware.networks[network]?.label}`),
  ]);
}

const RUNS = [...samplesOf('run'), ...SECOND_RELEASE.filter(({ link }) => link?.includes('=run:'))];

test.each(RUNS)('$name replays in full', { timeout: 30_000 }, async (sample) => {
  const { hosts, typed = {}, broken } = sample.expected.kept;
  const world = await worldOf(sample);
  for (const [host, lines] of Object.entries(typed)) {
    const shown = world.output.flatMap(({ session, text }) => (session === host ? text : [])).join('');
    for (const line of lines) expect(shown).toContain(line);
  }
  const failed = world.events.filter(
    (event) => isEventOfType(event, 'shell.command-ended') && event.data.exitCode !== 0,
  );
  expect(failed).toEqual([]);
  if (hosts) expect(listedHosts(Object.keys(world.hardware.hosts), sample)).toEqual(hosts);
  if (broken) expect(brokenParts(world).sort()).toEqual(broken.toSorted());
});

test.each(LINKS.filter(({ asks }) => asks))(
  '$name leads to the same cluster as in its release',
  async (sample) => {
    const { scene } = await openRun(fieldsOf(sample).run ?? '');
    const from = scene.world?.output.length;
    for (const [host, text] of Object.entries(sample.asks ?? {})) {
      scene.apply({ kind: 'shell.open', session: 'check', host });
      scene.apply({ kind: 'shell.line', session: 'check', text });
      scene.apply({ kind: 'advance', ms: 5000 });
    }
    const shown = scene.world?.output
      .slice(from)
      .map(({ text }) => text)
      .join('');
    for (const text of sample.expected.kept.says ?? []) expect(shown?.replace(/ +/g, ' ')).toContain(text);
  },
);

test.each(LINKS.filter((sample) => linkKind(sample) === 'drill'))(
  '$name opens the same incident as in its release',
  async (sample) => {
    const { hosts, says = [], matches = [] } = sample.expected.kept;
    const tickets = await loadTickets('en');
    const found = parseCase(
      tickets.map(({ summary }) => summary),
      fieldsOf(sample).case ?? '',
    );
    const ticket = tickets.find(({ summary }) => summary === found?.ticket);
    if (!found || !ticket) throw new Error('The case number is unknown.');
    const { exercise, step, start } = incidentOf(ticket, found.cause, found.seed);
    expect(Object.keys(simulationOf(start).world.hardware.hosts)).toEqual(hosts);
    expect([exercise.title]).toEqual(says);
    for (const pattern of matches)
      expect(`${step.task} ${JSON.stringify(start)}`).toMatch(new RegExp(pattern));
  },
);
