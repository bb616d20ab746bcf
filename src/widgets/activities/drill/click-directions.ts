/**
 * Describes the hints, clues and solution of a troubleshooting drill's incident as click paths (steps in the web
 * interface), derived from their shell commands.
 */

import { ticketBaseline } from '#course/drill/debrief.ts';
import type { Incident } from '#course/drill/incident.ts';
import { runFrom } from '#course/judge/baseline.ts';
import { runAtOnce } from '#course/script/run.ts';
import type { Command } from '#course/script/script.ts';
import { type ClickPathMove, clickPath } from '#course/web-interface/path.ts';
import { isWebInterfaceUp } from '#course/web-interface/press.ts';
import type { Lang } from '#i18n/language.ts';
import type { ShellWorld } from '#shell/types.ts';
import { describeMove } from '../../workbench/click-path/describe.ts';
import { ARROW, type PathStep } from '../../workbench/click-path/step.ts';
import { workbenchTexts } from '../../workbench/texts.ts';
import { clusterViewTexts } from '../../workbench/web-interface/texts.ts';
import { type Directions, hintsWith, stepAt, typedSteps } from './directions.ts';
import { drillTexts } from './texts.ts';

/**
 * Returns the clicks for a command. Falls back to the shell if the page omits the vote counts, which a diagnosis
 * needs.
 */
export function movesFor(command: Command, world: ShellWorld, inShell = false): readonly ClickPathMove[] {
  if (inShell) return [{ kind: 'shell', command, reason: 'detail' }];
  return clickPath([command], world).map((move) =>
    move.kind === 'click' && move.lacks === 'votes' ? { kind: 'shell', command, reason: 'votes' } : move,
  );
}

/**
 * Describes how to perform a command in the web interface. If no button does it, the steps lead to the node's Shell
 * page. If the host's web interface is unreachable, they lead to its console.
 */
function stepsFor(command: Command, world: ShellWorld, lang: Lang, inShell?: boolean): PathStep[] {
  const { host } = command;
  if (!isWebInterfaceUp(world, host)) {
    const isNode = world.os[host]?.pveVersion !== undefined;
    const note = drillTexts(lang)(isNode ? 'noAnswer' : 'noInterface', { host });
    return [{ ...stepAt(workbenchTexts(lang)('view.terminal'), host), command, note }];
  }
  const shell = stepAt(host, clusterViewTexts(lang)('page.shell'));
  return movesFor(command, world, inShell).flatMap((move) => {
    const step = describeMove(move, world, lang);
    return step ? [move.kind === 'shell' ? { ...step, ...shell } : step] : [];
  });
}

function inlineStepText({ tab, crumbs, command }: PathStep, lang: Lang): string {
  const place = `**${crumbs.map(({ label }) => label).join(ARROW)}**`;
  if (command !== undefined) return drillTexts(lang)('commandOnly', { command: command.text, place });
  return tab ? `${tab.charAt(0).toLowerCase()}${tab.slice(1)} ${place}` : place;
}

/**
 * Describes the solution as a click path. Each line is simulated before the next is described, because a repair
 * changes which nodes respond and which buttons they offer.
 */
function solutionSteps({ step }: Incident, start: ShellWorld, lang: Lang): PathStep[] {
  const run = runFrom(start);
  const serverRoomNote = drillTexts(lang)('roomPlace', { tab: workbenchTexts(lang)('view.cluster') });
  return step.solution.flatMap((line, index) => {
    const steps = line.kind === 'command' ? stepsFor(line, run.world, lang) : typedSteps(line, lang);
    if (index < step.solution.length - 1) runAtOnce([line], run, { timeoutMs: step.timeoutMs });
    return line.kind === 'fault' ? steps.map((job) => ({ ...job, note: serverRoomNote })) : steps;
  });
}

/** Builds the incident's directions for click mode. All of the shell's programs must be loaded. */
export function clickDirections(incident: Incident, lang: Lang): Directions {
  const { start } = ticketBaseline(incident);
  return {
    hints: hintsWith(incident, (command) =>
      stepsFor(command, start, lang)
        .map((step) => inlineStepText(step, lang))
        .join('; '),
    ),
    clues: incident.clues.map(({ command, inShell }) => stepsFor(command, start, lang, inShell)),
    solution: solutionSteps(incident, start, lang),
  };
}
