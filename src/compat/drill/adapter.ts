/** Converts a ticket in the older TypeScript format into an exercise. Its goals and harms become custom checks. */
import type { Ticket as AdaptedTicket } from '../../course/drill/incident.ts';
import type { Setting } from '../../course/drill/layout.ts';
import { compileExercise } from '../../course/exercise/compile.ts';
import type { ExerciseCode, World } from '../../course/exercise/exercise.ts';
import { eventsSinceStart, takeoverMs } from '../../course/exercise/facts/since-start.ts';
import type { ExerciseFile } from '../../course/exercise/schema.ts';
import type { Texts } from '../../course/exercise/texts-schema.ts';
import { inLanguage, type Lang } from '../../i18n/language.ts';
import { checkSentences } from '../../widgets/ui/text/check-sentences.ts';
import { HARMS } from './harms.ts';
import type { BothLanguages, Finding, Ticket } from './types.ts';

/**
 * The exports of a ticket's module. The title, teaser and position are optional, because version 0.2 kept them in a
 * separate list.
 */
export interface TicketModule {
  readonly ticket: Ticket;
  readonly title?: BothLanguages;
  readonly teaser?: BothLanguages;
  readonly position?: number;
}

/** The fallback for a module that exports no title or teaser. */
export interface Heading {
  readonly id: string;
  readonly title: string;
  readonly teaser: string;
}

const findingsOf = ({ goals, harms = [] }: Ticket) => [...goals, ...harms];

function idOf(ticket: Ticket, finding: Finding): string {
  const standard = Object.values(HARMS).find((harm) => harm === finding);
  return standard?.id ?? `own-${findingsOf(ticket).indexOf(finding) + 1}`;
}

/** Removes empty lines from a setup script, because the Starts of earlier versions never contained them. */
const withoutEmptyLines = (script: string) => script.replace(/^\s*\n/gm, '');

function textsOf({ ticket, title, teaser }: TicketModule, heading: Heading, lang: Lang): Texts {
  const localise = (both: BothLanguages) => inLanguage({ ...both }, lang) ?? both.en;
  const sentence = (finding: Finding) => [idOf(ticket, finding), localise(finding.text).replace(/\.$/, '')];
  const variants = ticket.drills.map(({ cause, fix, trap }, index) => [
    `cause-${index + 1}`,
    { label: localise(cause), cause: localise(cause), fix: localise(fix), trap: localise(trap.text) },
  ]);
  return {
    title: title ? localise(title) : heading.title,
    intro: teaser ? localise(teaser) : heading.teaser,
    from: localise(ticket.from),
    steps: { ticket: { task: localise(ticket.text), hints: [localise(ticket.hint)] } },
    checks: Object.fromEntries(findingsOf(ticket).map(sentence)),
    variants: Object.fromEntries(variants),
  };
}

function logicOf(ticket: Ticket, id: string): ExerciseFile {
  const own = (finding: Finding) => ({ id: idOf(ticket, finding), own: idOf(ticket, finding) });
  return {
    format: 'quorate-exercise',
    version: 1,
    id,
    kind: 'drill',
    layout: ticket.layout,
    steps: [{ id: 'ticket', goals: ticket.goals.map(own) }],
    harms: ticket.harms?.map(own),
    variants: ticket.drills.map(
      ({ lesson, layout, setup, deadNode, clues, solution, unavoidable, trap }, index) => ({
        id: `cause-${index + 1}`,
        lesson,
        layout,
        deadNode,
        solution,
        setup: withoutEmptyLines(setup),
        clues: clues.map(([run, shows]) => ({ run, shows })),
        unavoidable: unavoidable?.map((harm) => idOf(ticket, harm)),
        trap: { script: trap.script, harm: idOf(ticket, trap.harm) },
      }),
    ),
  };
}

function codeOf(ticket: Ticket, setting: Setting): ExerciseCode {
  const check = (finding: Finding) => (world: World) =>
    finding.holds({ ...setting, world, startMs: takeoverMs(world), events: eventsSinceStart(world) });
  return { checks: Object.fromEntries(findingsOf(ticket).map((one) => [idOf(ticket, one), check(one)])) };
}

export function adaptTicket(module: TicketModule, heading: Heading, lang: Lang): AdaptedTicket {
  const file = { ...logicOf(module.ticket, heading.id), texts: { [lang]: textsOf(module, heading, lang) } };
  return {
    compiled: compileExercise(file, lang, { sentences: checkSentences(lang) }),
    code: (setting) => codeOf(module.ticket, setting),
  };
}
