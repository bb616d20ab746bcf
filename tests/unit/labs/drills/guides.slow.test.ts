/** Follows the real guide on the start of each drill. The drill must accept that as a solution without harm. */
import { expect, it } from 'vitest';
import { debriefOf, ticketBaseline } from '#course/drill/debrief.ts';
import type { Incident } from '#course/drill/incident.ts';
import { namesOf } from '#course/exercise/ticket-names.ts';
import { type Journey, Reader } from '#course/how-to/reader.ts';
import { parseScript, play } from '#course/how-to/stage.ts';
import { fillTemplate } from '#course/how-to/template.ts';
import { runFrom } from '#course/judge/baseline.ts';
import { loadGuide, loadGuideCode, runContext } from '#site/how-to/files.ts';
import { caseOf, incidentFor, TICKETS } from './play.ts';
import { ROUTES, type Route, WITHOUT_GUIDE } from './routes.ts';

const codeByGuide = await loadGuideCode();

/**
 * The guide for a reader on another cluster. Its goals give way to the drill's, and `typed` replaces the example's
 * values where the reader types them into an editor.
 */
function guideFor(id: string, typed: Readonly<Record<string, string>>) {
  const guide = loadGuide(id);
  const retype = <Part>(part: Part): Part =>
    part &&
    JSON.parse(
      Object.entries(typed).reduce((text, [from, to]) => text.replaceAll(from, to), JSON.stringify(part)),
    );
  return { ...guide, lab: retype(guide.lab), guide: { ...retype(guide.guide), goals: [] } };
}

function follow(incident: Incident, route: Route) {
  const { guide, values = {}, given, typed = {}, before, after } = route;
  const simulation = runFrom(ticketBaseline(incident).start);
  const journey: Journey = {
    ...runContext(),
    simulation,
    codeByGuide,
    cluster: { values: { type: 'vm', nodes: [...incident.nodes], ...values } },
    loadGuide: (id) => guideFor(id, typed),
    links: [],
    changedBy: new Set(),
  };
  const reader = new Reader(journey, journey.loadGuide(guide), { given });
  play(reader.stage, parseScript(reader.stage, before));
  reader.read();
  play(reader.stage, parseScript(reader.stage, `${after ?? ''}\n@ advance 3m`));
  const { result, harms } = debriefOf(incident, simulation.world, simulation.journal.entries);
  return { result, harms: harms.map(({ text }) => text), stoppedBy: reader.stoppedBy };
}

it('has a guide for every drill, or the reason why there is none', () => {
  const drills = TICKETS.flatMap(({ drills }) => drills);
  const covered = [...new Set(ROUTES.map(({ drill }) => drill)), ...Object.keys(WITHOUT_GUIDE)];
  expect(covered.toSorted()).toEqual(drills.toSorted());
});

it('follows every guide that a debrief links to', () => {
  for (const drill of TICKETS.flatMap(({ drills }) => drills)) {
    const [, linked = 'error-messages'] = incidentFor(drill).reading;
    const followed = ROUTES.filter((route) => route.drill === drill).map(({ guide }) => guide);
    expect(['error-messages', ...followed], drill).toContain(linked);
  }
});

/** Two cases of each drill, because it matters to a QDevice and to HA which node has the lowest id. */
const CASES = ROUTES.flatMap((route) =>
  [true, false].map((isLowest) => {
    const fits = (variant: number) => {
      const { a, b } = namesOf(caseOf(route.drill, variant).seed);
      return a < b === isLowest;
    };
    return { ...route, variant: Array.from({ length: 20 }, (_, at) => at).find(fits) };
  }),
);

it.each(CASES)('case $variant of $drill is solved without harm by $guide', (route) => {
  const incident = incidentFor(route.drill, route.variant);
  const diskOf = (device: string) =>
    incident.start.cluster.hosts
      .find(({ name }) => name === incident.names.a)
      ?.disks?.find((disk) => disk.device === device)?.byId ?? device;
  const { disk1, disk2, spare } = incident.names;
  const ids = { disk1, disk2, spare, sda: 'sda', sdb: 'sdb' };
  const names = {
    ...incident.names,
    ...Object.fromEntries(Object.entries(ids).map(([name, device]) => [`${name}Id`, diskOf(device)])),
  };
  expect(follow(incident, fillTemplate(route, names))).toEqual({
    result: 'solved',
    harms: [],
    stoppedBy: undefined,
  });
});
