/**
 * Describes the hints, clues and solution of a troubleshooting drill's incident as shell commands.
 * `click-directions.ts` does the same for the web interface.
 */
import type { Incident } from '#course/drill/incident.ts';
import type { Command, ScriptLine } from '#course/script/script.ts';
import { spanText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import type { PathStep } from '../../workbench/click-path/step.ts';
import { drillTexts } from './texts.ts';

export interface Directions {
  /** The ticket's own hints, as Markdown. */
  readonly hints: readonly string[];
  /** The steps that reveal each clue. */
  readonly clues: readonly (readonly PathStep[])[];
  readonly solution: readonly PathStep[];
}

/** Returns the commands that a hint quotes as `HOST# COMMAND`. */
export function commandsIn(hint: string, { start }: Incident): Command[] {
  return (hint.match(/`[^`]*`/g) ?? []).flatMap((code) => {
    const host = start.cluster.hosts.find(({ name }) => code.startsWith(`\`${name}# `))?.name;
    return host ? [{ kind: 'command' as const, host, text: code.slice(code.indexOf(' ') + 1, -1) }] : [];
  });
}

/** Returns the incident's hints, with each `HOST# COMMAND` in backticks replaced by the result of `describe`. */
export function hintsWith(incident: Incident, describe: (command: Command) => string): string[] {
  const replace = (code: string) => commandsIn(code, incident).map(describe)[0] ?? code;
  return incident.step.hints.map((hint) => hint.replace(/`[^`]*`/g, replace));
}

/** Creates a path step whose breadcrumbs are the given labels. */
export function stepAt(...labels: readonly string[]): PathStep {
  return { tab: undefined, crumbs: labels.map((label) => ({ label })), groups: [] };
}

/**
 * Describes a script line as path steps if it is a command, a wait or a hardware repair (powering on, or plugging in
 * a cable or disk). Returns none for other lines.
 */
export function typedSteps(line: ScriptLine, lang: Lang): PathStep[] {
  const text = drillTexts(lang);
  if (line.kind === 'command') return [{ ...stepAt(), command: line }];
  if (line.kind === 'advance') return [stepAt(text('wait', { span: spanText(line.ms, lang) }))];
  if (line.kind !== 'fault') return [];
  const { fault } = line;
  if (fault.kind !== 'power-on' && fault.kind !== 'plug' && fault.kind !== 'plug-disk') return [];
  const part = 'nic' in fault ? fault.nic : 'disk' in fault ? fault.disk : text('powerButton');
  return [stepAt(text('room'), fault.host, part, text(`job.${fault.kind}`))];
}

export function typedDirections(incident: Incident, lang: Lang): Directions {
  return {
    hints: hintsWith(incident, ({ host, text }) => drillTexts(lang)('commandOn', { host, command: text })),
    clues: incident.clues.map(({ command }) => typedSteps(command, lang)),
    solution: incident.step.solution.flatMap((line) => typedSteps(line, lang)),
  };
}
