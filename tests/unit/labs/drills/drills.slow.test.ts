/** Checks that apply to every built-in ticket. */
import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { incidentOf } from '#course/drill/incident.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { LESSONS } from '#site/course/course-map.ts';
import { CATALOG } from '#site/exercises/index.ts';
import { collectTickets, loadTickets } from '#site/exercises/tickets.ts';
import releasedStarts from '../../../released/drill-starts.json' with { type: 'json' };
import { beginIncident, incidentFor, LOADED_TICKETS, TICKETS } from './play.ts';

const byLanguage = await Promise.all(LANGUAGES.map(loadTickets));

describe.each(LOADED_TICKETS)('$path', ({ path, summary, compiled }) => {
  it('has several causes, each with an existing lesson, and no custom check', () => {
    expect(summary.drills.length).toBeGreaterThan(1);
    for (const { lesson } of compiled.variants ?? []) expect(LESSONS.map(({ id }) => id)).toContain(lesson);
    expect(JSON.stringify(compiled)).not.toContain('"own"');
  });

  it('reads the same for every cause until it is closed', () => {
    const [first, ...others] = summary.drills.map((id) => {
      const { step, choices } = incidentFor(id);
      return { goals: step.goals.map(({ text }) => text), choices };
    });
    for (const other of others) expect(other).toEqual(first);
  });

  it('offers wrong causes too, and all of a similar length', () => {
    for (const ticket of byLanguage.flat().filter((one) => one.path === path)) {
      const lengths = incidentOf(ticket, 0, 1000).choices.map(({ text }) => text.length);
      expect(lengths.length).toBeGreaterThanOrEqual(summary.drills.length + 2);
      expect(Math.max(...lengths) / Math.min(...lengths)).toBeLessThan(1.5);
    }
  });

  it.each(summary.drills)('keeps the setup of %s out of history, undo and explain', (id) => {
    const incident = incidentFor(id);
    const run = beginIncident(incident);
    expect(run.simulation.undo()).toBe(false);
    const node = incident.deadNode ? '{b}' : '{a}';
    expect(run.play(`${node}# history`).trim()).toMatch(/^1\s+history$/);
    const story = run.play(`${node}# explain --all`).trim();
    expect(story.split('\n')).toHaveLength(1);
    for (const host of incident.nodes) expect(story).not.toContain(host);
    expect(run.debrief().clues.filter(({ typed }) => typed)).toEqual([]);
  });
});

it.each(Object.entries(releasedStarts))('%s has the Start that stored attempts carry', (id, fingerprint) => {
  const ticket = LOADED_TICKETS.find(({ summary }) => summary.drills.includes(id));
  const starts = [1000, 3226, 5555, 7799].map(
    (seed) => ticket && incidentOf(ticket, ticket.summary.drills.indexOf(id), seed).start,
  );
  expect(createHash('sha256').update(JSON.stringify(starts)).digest('hex').slice(0, 16)).toBe(fingerprint);
});

it('keeps the released tickets at their positions', () => {
  const drills = TICKETS.flatMap((ticket) => ticket.drills).filter((id) => id in releasedStarts);
  expect(drills).toEqual(Object.keys(releasedStarts));
  expect(TICKETS.slice(0, 11).map(({ position }) => position)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]);
});

it.each([
  [1, 'labs/drills/space and labs/drills/vm-start have the same position, 1.'],
  [undefined, "labs/drills/space needs 'position'"],
])('refuses a ticket whose position is %s', async (position, message) => {
  const catalog = CATALOG.map(({ source, ...entry }) => ({
    ...entry,
    source: entry.id === 'space' ? { ...source, file: { ...source.file, position } } : source,
  }));
  await expect(collectTickets(catalog, 'en')).rejects.toThrow(message);
});
