import { expect, test } from 'vitest';
import { parseCase } from '#course/drill/case-number.ts';
import { incidentOf } from '#course/drill/incident.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { loadTickets } from '#site/exercises/tickets.ts';
import { decodeZfsSandboxStart, startWithZfsSandbox } from '#widgets/workbench/scene/zfs-sandbox-link.ts';
import { fieldsOf, linkedWidget, type Sample } from '../../released/samples.ts';
import { openRun } from '../course/run/open-run.ts';
import { OPENED } from './opened.ts';
import { continueLab } from './saved-lab.ts';
import { expectCluster } from './support.ts';

async function open(sample: Sample) {
  const fields = fieldsOf(sample);
  if (fields.run) return (await openRun(fields.run)).scene;
  const bench = decodeZfsSandboxStart(fields);
  if (!bench.ok) throw new Error(bench.problem);
  return simulationOf(startWithZfsSandbox({ cluster: 'pair-qdevice' }, 'PMX1', bench.start));
}

test.each(OPENED.runs)('$name replays in full', async (sample) => {
  const scene = await open(sample);
  const failed = scene.world.events.filter(
    (event) => isEventOfType(event, 'shell.command-ended') && event.data.exitCode !== 0,
  );
  expect(failed).toEqual([]);
  expectCluster(scene, sample);
  if (sample.expected.kept.step)
    await continueLab(sample.id ?? linkedWidget(sample), fieldsOf(sample), sample);
});

test.each(OPENED.drills)('$name opens the same incident as in its release', async (sample) => {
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
  for (const pattern of matches) expect(`${step.task} ${JSON.stringify(start)}`).toMatch(new RegExp(pattern));
});
