/** For every cause, the help in click mode leads to pages that exist and that show the clue. */
import { describe, expect, it, vi } from 'vitest';
import { ticketBaseline } from '#course/drill/debrief.ts';
import { incidentOf } from '#course/drill/incident.ts';
import { type Command, commandsOf } from '#course/script/script.ts';
import { type Click, contextOf } from '#course/web-interface/action.ts';
import { NEW_BROWSER, tabOf } from '#course/web-interface/browser.ts';
import { kindOf } from '#course/web-interface/menus.ts';
import { isWebInterfaceUp } from '#course/web-interface/press.ts';
import { isReady } from '#course/web-interface/run.ts';
import { loadTickets } from '#site/exercises/tickets.ts';
import { clickDirections, movesFor } from '#widgets/activities/drill/click-directions.ts';
import { hintsWith, typedDirections } from '#widgets/activities/drill/directions.ts';
import { clusterViewTexts } from '#widgets/workbench/web-interface/texts.ts';
import { interfaceModelOf, panelOf, windowOf } from '#widgets/workbench/web-interface/view-model.ts';
import { caseOf, incidentFor, LOADED_TICKETS, TICKETS } from './play.ts';

const LOADED_IN = { de: await loadTickets('de'), en: LOADED_TICKETS };
const DRILLS = TICKETS.flatMap(({ drills }) => drills);

function panelAt(viewer, { host, resource, page }: Click) {
  const tab = { ...tabOf(NEW_BROWSER, host), resource, pages: { [kindOf(resource)]: page } };
  return panelOf(interfaceModelOf({ ...viewer, host }, undefined), tab, true);
}

describe.each(['de', 'en'] as const)('in %s', (lang) => {
  it.each(DRILLS)('%s gives a click path for every hint, clue and step', (id) => {
    const { ticket, cause, seed } = caseOf(id);
    const incident = incidentOf(LOADED_IN[lang][TICKETS.indexOf(ticket)], cause, seed);
    const { hints, clues, solution } = clickDirections(incident, lang);
    for (const hint of hints) expect(hint).toMatch(/\*\*[^*]+→[^*]+\*\*/);
    expect(typedDirections(incident, lang).hints.join()).not.toMatch(/→|# /);
    for (const steps of [...clues, solution])
      expect(steps.some(({ crumbs }) => crumbs.length > 1)).toBe(true);
    for (const { crumbs, note } of [...clues.flat(), ...solution].filter(({ command }) => command)) {
      expect(crumbs.map(({ label }) => label).join()).toMatch(/^(\S+,Shell|Terminal,\S+)$/);
      expect(note).toMatch(/Weboberfläche|web interface/);
    }

    const world = ticketBaseline(incident).start;
    const commands: Command[] = [
      ...commandsOf(incident.step.solution),
      ...incident.clues.map(({ command }) => command),
    ];
    hintsWith(incident, (command) => String(commands.push(command)));
    for (const move of commands.flatMap((command) => movesFor(command, world)))
      if (move.kind === 'click' && move.click.page && isWebInterfaceUp(world, move.click.host))
        expect(panelAt({ world, text: clusterViewTexts(lang) }, move.click).page).toBe(move.click.page);
  });
});

/** Replacements that turn a clue's command output into the wording on its page. */
const ON_PAGE: readonly (readonly [RegExp, string])[] = [
  [/^(status|state|ide2): /, ''],
  [/^vm:\d+ \(\S+, error\)$/, '"error"'],
  [/^(\d+) (\w+)$/, '$1 ($2)'],
  [/^inactive$/, '"Active",{"text":"No"'],
  [/^FAILING_NOW$/, '"NOW"'],
];

it.each(DRILLS)('%s: the button of each clue is enabled, and its page shows the clue', async (id) => {
  const incident = incidentFor(id);
  const world = ticketBaseline(incident).start;
  for (const { command, shows, inShell } of incident.clues) {
    const move = movesFor(command, world, inShell).at(-1);
    if (move?.kind !== 'click' || !isWebInterfaceUp(world, command.host)) continue;
    const { click } = move;
    const viewer = { world, host: click.host, text: clusterViewTexts('en') };
    expect(isReady(viewer, move), command.text).toBe(true);
    const content = () =>
      click.action ? windowOf(click.action, contextOf(viewer, click)) : panelAt(viewer, click);
    // A button without a window runs the clue's command. Logs load their code on first use.
    if (!content()) continue;
    await vi.dynamicImportSettled();
    const expected = ON_PAGE.reduce((text, [from, to]) => text.replace(from, to), shows.trim());
    expect(JSON.stringify(content()?.parts), command.text).toContain(expected);
  }
});

it('leads to the console while a node has no web interface, and back once it is repaired', () => {
  const incident = incidentFor('red-node-3');
  const { c, vm2, vm2Name } = incident.names;
  const places = clickDirections(incident, 'en').solution.map(({ crumbs }) =>
    crumbs.map(({ label }) => label),
  );
  expect(places[0]).toEqual(['Terminal', c]);
  expect(places.at(-1)).toEqual([`${vm2} (${vm2Name})`, 'Start']);
});

it('does not offer the row of a pool that failed to import', () => {
  const incident = incidentFor('storage-1');
  const { a, pool } = incident.names;
  const viewer = { world: ticketBaseline(incident).start, text: clusterViewTexts('en') };
  expect(panelAt(viewer, { host: a, resource: `node/${a}`, page: 'zfs' }).parts).toMatchObject([
    { rows: [] },
  ]);
  expect(clickDirections(incident, 'en').hints.join()).not.toContain(pool);
});
