/** Tickets written in TypeScript for version 0.2 are still found and played. */
import { describe, expect, it } from 'vitest';
import { guestsRun } from '../../../src/course/drill/goals.ts';
import { HARMS } from '../../../src/course/drill/harms.ts';
import { incidentOf } from '../../../src/course/drill/incident.ts';
import { eventsSinceStart, takeoverMs } from '../../../src/course/exercise/facts/since-start.ts';
import { CATALOG } from '../../../src/site/exercises/index.ts';
import { collectTickets } from '../../../src/site/exercises/tickets.ts';
import { findTypeScriptTickets } from '../../../src/site/exercises/typescript-tickets.ts';
import * as space from '../../released/ticket-space.ts';
import * as thirdVote from '../../released/ticket-third-vote.ts';
import { beginIncident, incidentFor, TICKETS } from '../labs/drills/play.ts';

const modules = new Map([
  ['space', space],
  ['own-ticket', thirdVote],
]);
const adapted = (await collectTickets(CATALOG, modules, 'de')).filter(({ path }) => path.endsWith('.ts'));

it('finds a ticket by its path, but not the scripts beside it', () => {
  expect(findTypeScriptTickets('tests/released')).toEqual(['ticket-space', 'ticket-third-vote']);
});

it('lets a ticket replace the folder of its name, and appends any other', () => {
  expect(adapted.map(({ summary }) => summary)).toMatchObject([
    { id: 'space', position: 10, title: 'Der Storage ist voll', drills: ['space-1', 'space-2'] },
    { id: 'own-ticket', position: TICKETS.length + 1, title: 'own-ticket' },
  ]);
});

describe.each(adapted)('$path', (ticket) => {
  it.each(ticket.summary.drills.map((_, cause) => cause))(
    'plays cause %i',
    (cause) => {
      const builtIn = incidentFor(`${ticket.summary.id === 'space' ? 'space' : 'third-vote'}-${cause + 1}`);
      const incident = incidentOf(ticket, cause, builtIn.start.seed ?? 0);
      expect(incident.start).toEqual(builtIn.start);
      expect(incident.step.goals[1]?.text).toMatch(/^Alle VMs/);

      const run = beginIncident(incident);
      for (const { script } of incident.clues) run.play(script);
      expect(run.debrief()).toMatchObject({
        isRestored: false,
        clues: incident.clues.map(() => ({ isFound: true })),
      });
      run.play(incident.step.solution);
      run.play('@ advance 3m');
      expect(run.debrief()).toMatchObject({ isRestored: true, harms: [] });

      const trapped = beginIncident(incident);
      trapped.play(incident.trap.script);
      trapped.play('@ advance 3m');
      expect(trapped.debrief().harms.map(({ id }) => id)).toContain(incident.trap.harm);
    },
    60_000,
  );
});

it('lets a ticket call the released goals and harms itself', () => {
  const incident = incidentFor('space-1');
  const { simulation, play } = beginIncident(incident);
  const holding = () => {
    const { world } = simulation;
    const evidence = { ...incident, world, startMs: takeoverMs(world), events: eventsSinceStart(world) };
    return Object.entries({ guestsRun, ...HARMS }).flatMap(([name, { holds }]) =>
      holds(evidence) ? [name] : [],
    );
  };
  expect(holding()).toEqual(['guestsRun']);
  play('{a}# qm stop {vm}\n@ advance 1m');
  expect(holding()).toEqual(['outage']);
});
