/** A drill done in the web interface, as far as that is possible, gets the same verdict as one done in the terminal. */
import { describe, expect, it } from 'vitest';
import { debriefOf } from '#course/drill/debrief.ts';
import type { Incident } from '#course/drill/incident.ts';
import { runAtOnce } from '#course/script/run.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { clickDirections } from '#widgets/activities/drill/click-directions.ts';
import { openClicker } from '../../course/web-interface/clicker.ts';
import { incidentFor, TICKETS } from './play.ts';

/** Harm such as fencing shows only after a while. */
const SETTLE_MS = 180_000;

function verdictOf(incident: Incident, { simulation }) {
  simulation.apply({ kind: 'advance', ms: SETTLE_MS });
  const { isRestored, remains, harms } = debriefOf(incident, simulation.world, simulation.journal.entries);
  return { isRestored, remains: remains.map(({ text }) => text), harms: harms.map(({ id }) => id) };
}

async function typedVerdict(incident: Incident, script) {
  const typist = await openClicker(incident.start);
  expect(runAtOnce(script, typist.stage, { timeoutMs: incident.step.timeoutMs })).toBeUndefined();
  return verdictOf(incident, typist);
}

async function clickedVerdict(incident: Incident, script, goals) {
  const options = { timeoutMs: incident.step.timeoutMs, goals };
  const clicker = await openClicker(incident.start);
  const moves = clickPath(script, clicker.stage.world);
  const cut = moves.at(-1)?.click?.action === 'guest.start' ? moves.length - 1 : moves.length;
  clicker.play(moves.slice(0, cut), { ...options, goals: [] });
  // Start is disabled for a guest that has come back by itself, where `qm start` only prints an error.
  const start = moves[cut]?.click;
  const isBack = start && clicker.context(start, start.host).selected?.status === 'running';
  clicker.play(isBack ? [] : moves.slice(cut), options);
  return verdictOf(incident, clicker);
}

/** The drills whose ticket does not announce a command. */
const CLICKED_ALONE = [
  'vm-start-1',
  'vm-start-2',
  'red-node-2',
  'service-down-2',
  'reboot-2',
  'reboot-3',
  'migration-1',
  'migration-2',
  'replication-1',
];
/** Steps that the real web interface can do and the simulated one cannot. The task history works, but has no filter. */
const NOT_SIMULATED = { 'join-1': ['vzdump', 'qmrestore'], 'vm-start-3': ['pvenode'] };

describe.each(TICKETS.flatMap(({ drills }) => drills))('%s', (id) => {
  const incident = incidentFor(id);

  it('is solved without harm', async () => {
    const clicked = await clickedVerdict(incident, incident.step.solution, incident.step.goals);
    expect(clicked).toEqual({ isRestored: true, remains: [], harms: [] });
  });

  it('announces a command unless clicks are enough, and has the buttons of the real interface', async () => {
    const typed = clickDirections(incident, 'en').solution.filter(({ command }) => command);
    expect(typed.length === 0).toBe(CLICKED_ALONE.includes(id));
    const { stage } = await openClicker(incident.start);
    if (typed.length === 0)
      expect(clickPath(incident.step.solution, stage.world).map(({ kind }) => kind)).not.toContain('shell');
    const missing = typed.filter(({ note }) => /simulated|cannot show how/.test(note));
    expect(missing.map(({ command }) => command.text.split(' ')[0])).toEqual(NOT_SIMULATED[id] ?? []);
  });

  it('reports the harm of its trap', async () => {
    const clicked = await clickedVerdict(incident, incident.trap.script, []);
    expect(clicked.harms).toContain(incident.trap.harm);
    expect(clicked).toEqual(await typedVerdict(incident, incident.trap.script));
  });
});
