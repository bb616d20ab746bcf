/** Runs a lesson's transcript on the simulator at build time. */
import { stripVTControlCharacters } from 'node:util';
import { buildResult } from '#course/base/build-results.ts';
import { inputsSince, type TranscriptStep } from '#course/run/transcript.ts';
import { parseScriptLine, playLine, type ScriptLine } from '#course/script/play.ts';
import { simulationOf } from '#course/start/simulation.ts';
import type { Lang } from '#i18n/language.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';
import { type ClickLine, clickLines } from './click-lines.ts';
import { linesUntil } from './demo-stages.ts';
import { type SessionOrigin, sessionStart } from './session-start.ts';

export interface SessionSpec extends SessionOrigin {
  readonly lines: readonly string[];
}

export interface ShownStep extends TranscriptStep {
  readonly line: ScriptLine;
  /** The terminal output: empty, or lines that end with a line feed. */
  readonly output: string;
  /** Whether the line was typed without echo. */
  readonly isSecret: boolean;
  /**
   * The equivalent click path. Empty if the command fails, or if an earlier line of the transcript has the same path.
   */
  readonly path: readonly ClickLine[];
}

/** The terminal that is in view when the transcript begins. */
function lastSetupHost({ stage, before = [] }: SessionOrigin): string | undefined {
  const lines = [...(stage ? linesUntil(stage) : []), ...before].map(parseScriptLine);
  return lines.findLast((line) => line !== undefined && 'host' in line)?.host;
}

function playLines(spec: SessionSpec, lang: Lang): readonly ShownStep[] {
  const simulation = simulationOf(sessionStart(spec));
  openSessions(simulation, lang);
  const [firstHost = ''] = Object.keys(simulation.world.hardware.hosts);
  const view = { session: lastSetupHost(spec) ?? firstHost };
  const shownPaths = new Set<string>();
  const takeUnshown = (path: readonly ClickLine[]) => {
    const fresh = path.filter((one) => !shownPaths.has(JSON.stringify(one)));
    for (const one of fresh) shownPaths.add(JSON.stringify(one));
    return fresh;
  };
  const play = (text: string): ShownStep[] => {
    const line = parseScriptLine(text);
    if (!line) return [];
    const isSecret = simulation.world.shell.sessions[view.session]?.mode === 'secret';
    const { position, nowMs } = simulation;
    const clicks = line.kind === 'command' ? clickLines(line, simulation.world, lang) : [];
    const output = stripVTControlCharacters(playLine(simulation, line, view));
    const inputs = inputsSince(simulation.journal, position, nowMs);
    const { mode, lastExit } = simulation.world.shell.sessions[view.session] ?? {};
    const path = mode === 'prompt' && lastExit !== 0 ? [] : takeUnshown(clicks);
    return line.kind === 'node' ? [] : [{ line, host: view.session, output, isSecret, inputs, path }];
  };
  return spec.lines.flatMap(play);
}

const played = new Map<string, readonly ShownStep[]>();

/**
 * Returns each shown line with its output. Logs in as the workbench does, so that both print the same.
 * @throws RangeError when a line is not a valid script line, or names a scenario or a host that does not exist.
 */
export function playSession(spec: SessionSpec, lang: Lang = 'en'): readonly ShownStep[] {
  const key = JSON.stringify([spec.start, spec.stage, spec.before, spec.lines, lang]);
  const steps = played.get(key) ?? buildResult(['session', key], () => playLines(spec, lang));
  played.set(key, steps);
  return steps;
}
