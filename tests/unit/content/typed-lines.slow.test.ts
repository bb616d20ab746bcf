/**
 * Runs every command in the lessons. Each must succeed in the simulator, unless its failure is the point of the
 * lesson.
 */
import { describe, expect, it } from 'vitest';
import { parseScriptLine, playLine } from '#course/script/play.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { isDemoStage, linesUntil } from '#site/sessions/demo-stages.ts';
import { elementsOf, literalsIn, readPage, slugsOf } from '#tools/content/lesson-page.ts';

/** Lines that end with an error code, and why lessons show them. */
const REFUSED: Readonly<Record<string, string>> = {};

interface CommandSequence {
  readonly start: string;
  readonly lines: readonly string[];
  /** Answers to interactive prompts. Transcripts have theirs among their lines. */
  readonly answers: readonly (readonly [to: string, said: string])[];
}

const ANSWERS = [
  ['password', 'proxmox'],
  ['yes/no', 'yes'],
  ['[Y/n]', 'y'],
] as const;

const PAGES = (['de', 'en'] as const).flatMap((lang) =>
  slugsOf(lang).map((slug) => ({ lang, slug, elements: elementsOf(readPage(lang, slug).tree) })),
);

/** A page's command sequences: its transcripts, then the commands for its own terminal, in reading order. */
function sequencesOf({ elements }: (typeof PAGES)[number]): readonly CommandSequence[] {
  const sessions = elements
    .filter(({ name }) => name === 'Session')
    .map(({ attributes: { start = '', stage = '', before = '', lines = '' } }) => {
      const earlier = isDemoStage(stage) ? linesUntil(stage) : [];
      return { start, lines: [...earlier, ...literalsIn(before), ...literalsIn(lines)], answers: [] };
    });
  const commands = elements
    .filter(({ name }) => name === 'Command')
    .map(({ attributes: { on = '', line = '' } }) => `${on}# ${line}`);
  const isDemo = elements.some(({ name }) => name === 'LiveDemo');
  const terminal = elements.find(({ name }) => name === 'Terminal')?.attributes;
  // The demo's step `witness` begins on two joined nodes that have no QDevice yet.
  const addsQdevice = elements.some(({ attributes }) => attributes.demo === 'witness');
  const start = isDemo ? 'empty-pair' : (terminal?.scenario ?? (addsQdevice ? 'pair' : 'pair-qdevice'));
  // Skip the demo's `poweroff`, which the reader reverts with Undo.
  const lines = commands.filter((line) => !isDemo || !line.endsWith('# poweroff'));
  return lines.length > 0 ? [...sessions, { start, lines, answers: ANSWERS }] : sessions;
}

/** Returns the lines that failed or never finished. */
function failuresOf({ start, lines, answers }: CommandSequence): readonly string[] {
  const simulation = simulationOf(start === 'dual-node' ? DUAL_NODE : { cluster: start });
  const [session = ''] = Object.keys(simulation.world.hardware.hosts);
  const view = { session };
  const answer = (): string | undefined => {
    const question = simulation.world.shell.sessions[view.session]?.promptText ?? '';
    return answers.find(([to]) => question.includes(to))?.[1];
  };
  return lines.flatMap((text) => {
    const line = parseScriptLine(text);
    if (!line) return [];
    playLine(simulation, line, view);
    if (line.kind !== 'command') return [];
    for (let said = answer(); said !== undefined; said = answer())
      playLine(simulation, { kind: 'command', host: line.host, text: said }, view);
    const state = simulation.world.shell.sessions[line.host];
    return state?.mode === 'prompt' && state.lastExit !== 0 ? [line.text] : [];
  });
}

const sequences = new Map(
  PAGES.flatMap((page) => sequencesOf(page).map((one) => [JSON.stringify(one), one])),
);

describe('commands in lessons', () => {
  it('succeed unless they are listed as expected failures', () => {
    const refused = new Set([...sequences.values()].flatMap(failuresOf));
    expect([...refused].sort()).toEqual(Object.keys(REFUSED).sort());
  });

  it('count as failed when the command does not exist', () => {
    expect(failuresOf({ start: 'pair', lines: ['PMX1# zpoool status'], answers: [] })).toEqual([
      'zpoool status',
    ]);
  });

  it('are all shown with their output', () => {
    const drafts = PAGES.filter(({ elements }) =>
      elements.some(({ name, attributes }) => name === 'Session' && 'open' in attributes),
    );
    expect(drafts.map(({ slug }) => slug)).toEqual([]);
  });
});
