import { expect, test } from 'vitest';
import { simulationOf } from '../../../src/course/start/simulation.ts';
import type { ShellWorld } from '../../../src/shell/types.ts';
import { isOf } from '../../../src/simulator/story/readings.ts';
import { decodeBenchStart, startWithBench } from '../../../src/widgets/workbench/scene/bench-link.ts';
import { fieldsOf, listedHosts, type Sample, SECOND_RELEASE, samplesOf } from '../../released/samples.ts';
import { openRun } from '../course/open-run.ts';

async function worldOf(sample: Sample): Promise<ShellWorld> {
  const fields = fieldsOf(sample);
  if (fields.run) return (await openRun(fields.run)).world;
  const bench = decodeBenchStart(fields);
  if (!bench.ok) throw new Error(bench.problem);
  return simulationOf(startWithBench({ cluster: 'pair-qdevice' }, 'PMX1', bench.start)).world;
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
    (event) => isOf(event, 'shell.command-ended') && event.data.exitCode !== 0,
  );
  expect(failed).toEqual([]);
  if (hosts) expect(listedHosts(Object.keys(world.hardware.hosts), sample)).toEqual(hosts);
  if (broken) expect(brokenParts(world).sort()).toEqual(broken.toSorted());
});
