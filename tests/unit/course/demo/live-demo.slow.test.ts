/** The whole demo, played once for each seed as a page would play it. */
import { describe, expect, it } from 'vitest';
import type { Instruction } from '#course/demo/instruction.ts';
import { DemoPlayer } from '#course/demo/player.ts';
import { typedCommands } from '#course/demo/typed-commands.ts';
import { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
import { simulationTarget } from '#course/script/target.ts';
import { spanText } from '#i18n/duration.ts';
import { startSimulation } from '#shell/simulation.ts';
import { downtimes } from '#simulator/guests/heartbeat.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';
import { firstChunk, isHighlighted } from '#widgets/workbench/terminal/line-style.ts';
import { tallOutput } from '#widgets/workbench/terminal/output-scroll.ts';
import { screenOf } from '#widgets/workbench/terminal/screen.ts';

const liveDemo = await loadExercise('live-demo');

const FRAME_MS = 250;
const INTERRUPTED = 130;

/** The terminal on a 16:9 slide, and in a lesson at 1366 px. */
const SLIDE = { rows: 10, columns: 118 };
const LESSON = { rows: 10, columns: 88 };

function play(seed: number, lang: 'de' | 'en') {
  const simulation = startSimulation('empty-pair', seed);
  openSessions(simulation, lang);
  const player = new DemoPlayer(liveDemo.steps, simulationTarget(simulation));
  const instructions: Instruction[] = [];
  player.play();
  while (player.state.kind === 'playing') {
    const instruction = player.next();
    instructions.push(instruction);
    if (instruction.kind === 'wait') simulation.apply({ kind: 'advance', ms: FRAME_MS });
  }
  return { world: simulation.world, player, instructions, endMs: simulation.nowMs };
}

const commands = liveDemo.steps.flatMap(typedCommands);

it('types plain commands, without filters, pauses or options that only trim the output', () => {
  const texts = commands.map(({ text }) => text);
  expect(texts.filter((text) => /[|;]|^(grep|sed|awk|cut|head|tail|sleep) | -H | -o cat/.test(text))).toEqual(
    ['zfs send tank/vm-100-disk-0@rescue | zfs recv tank/rescue-100'],
  );
});

describe.each([
  [1, 'de'],
  [20_260_302, 'en'],
] as const)('the live demo (seed %i, %s)', (seed, lang) => {
  const { world, player, instructions } = play(seed, lang);
  const shown = world.output.map((chunk) => chunk.text).join('');

  it('plays every step and meets every goal', () => {
    expect(player.state).toEqual({ kind: 'finished' });
    const done = instructions.flatMap((one) => (one.kind === 'step-done' ? [one.step] : []));
    expect(done).toEqual(liveDemo.steps.map((step) => step.id));
  });

  it('types every command character by character before it is entered', () => {
    const entered: string[] = [];
    let typed = '';
    for (const one of instructions) {
      if (one.kind === 'type' && !one.isSecret) typed += one.character;
      if (one.kind !== 'enter') continue;
      if (!one.isSecret) {
        expect(typed).toBe(one.line);
        entered.push(one.line);
      }
      typed = '';
    }
    const lines = commands.map((command) => command.text);
    expect(entered.filter((line) => lines.includes(line))).toEqual(lines);
  });

  /** The lines that a step prints in the terminal in which it ends. */
  function linesOf(id: string): readonly string[] {
    const index = liveDemo.steps.findIndex((step) => step.id === id);
    const [start, end] = player.memory.marks.slice(index);
    const host = liveDemo.steps.map(typedCommands)[index]?.at(-1)?.host ?? '';
    const output = world.output.slice(firstChunk(world.output, host, start?.output), end?.output);
    return screenOf(output, host).lines;
  }

  /** Those of them that are on the screen, once the terminal has scrolled to the highlighted lines. */
  function visibleLines(id: string, size = SLIDE): readonly string[] {
    const lines = linesOf(id);
    const rows = (from: number, to?: number) =>
      lines
        .slice(from, to)
        .reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / size.columns)), 0);
    const top = tallOutput(lines, size, liveDemo.steps.find((step) => step.id === id)?.show)?.highlightTop;
    return lines.filter((_, at) =>
      top === undefined ? rows(at) < size.rows : at >= top && rows(top, at + 1) <= size.rows,
    );
  }

  it.each(liveDemo.steps)('ends step $id with its few deciding lines in view', ({ id, show }) => {
    expect(show).not.toEqual([]);
    for (const pattern of show) {
      const marked = linesOf(id).filter((line) => isHighlighted(line, [pattern]));
      expect(marked.length, String(pattern)).toBeGreaterThanOrEqual(1);
      expect(marked.length, String(pattern)).toBeLessThanOrEqual(3);
      for (const size of [SLIDE, LESSON])
        expect(visibleLines(id, size)).toEqual(expect.arrayContaining(marked));
      expect(marked.filter((line) => line.length > SLIDE.columns)).toEqual([]);
    }
  });

  it.each([
    ['witness', /^active$/],
    ['heartbeat', /^\d{10}$/],
    ['pools', /^tank .*ONLINE/],
    ['replicate', /^10[01]-0 /],
    ['measure', /^VM 100 |^ +(Data written|Datenverlust von) /],
  ])('marks nothing but the outcome in step %s', (id, outcome) => {
    const { show } = liveDemo.steps.find((step) => step.id === id) ?? {};
    for (const line of linesOf(id)) expect(isHighlighted(line, show), line).toBe(outcome.test(line));
  });

  it('cuts the power of the HA master, like the reference runs on the last slide', () => {
    expect(visibleLines('arm')).toContainEqual(expect.stringMatching(/^master PMX1/));
  });

  it('reports the power cut as the terminal did, despite the migrations after it', () => {
    const { downtimeMs = 0, lostMs = 0 } = measurePowerCut(world) ?? {};
    const plain = (text: string) => text.replace(/\s+/g, ' ');
    const report = /VM 100 W.*/.exec(plain(visibleLines('measure').join(' ')))?.[0];
    for (const ms of [downtimeMs, lostMs]) expect(report).toContain(plain(` ${spanText(ms, lang)}`));
  });

  it('measures only the VM, so that the step has one downtime and one data loss', () => {
    expect(linesOf('measure').filter((line) => /^(VM|CT) \d+ /.test(line))).toHaveLength(1);
  });

  it('never shows a password', () => {
    const secrets = instructions.filter((one) => one.kind === 'enter' && one.isSecret);
    expect(secrets.length).toBeGreaterThanOrEqual(2);
    expect(secrets.every((one) => one.kind === 'enter' && one.line === '')).toBe(true);
    expect(shown).not.toMatch(/\bproxmox\n/);
  });

  it('has no failing command, and ends watch commands with Ctrl+C', () => {
    const endings = world.events.flatMap((event) =>
      event.type === 'shell.command-ended' && 'exitCode' in event.data ? [event.data.exitCode] : [],
    );
    expect(endings).toEqual(commands.map(({ stopWhen }) => (stopWhen ? INTERRUPTED : 0)));
  });

  it('prints the output that the captions refer to', () => {
    expect(shown).toContain('Flags:            Quorate Qdevice');
    const states = ["to 'fence'", 'fencing: acknowledged', "to 'recovery'", "to 'started'  (node = PMX2)"];
    const places = states.map((text) => shown.indexOf(text));
    expect(places.every((place) => place > 0)).toBe(true);
    expect(places).toEqual(places.toSorted((a, b) => a - b));
  });

  it('has one VM outage of about two to four minutes', () => {
    const gaps = downtimes(world.guests.answering['100'] ?? []).map(
      ({ sinceMs, untilAtMs = Number.POSITIVE_INFINITY }) => (untilAtMs - sinceMs) / 1000,
    );
    const [failure, ...others] = gaps.toSorted((a, b) => b - a);
    expect(failure).toBeGreaterThan(120);
    expect(failure).toBeLessThan(260);
    expect(others.every((seconds) => seconds <= 0.1)).toBe(true);
  });

  it('loses the writes after the last replication, and rescues them on PMX1', () => {
    const [lost] = world.guests.lostData['100'] ?? [];
    expect(lost?.untilMs).toBeGreaterThan(lost?.fromMs ?? Number.POSITIVE_INFINITY);
    expect(shown).toMatch(/^tank\/rescue-100 /m);
  });
});

it('has every text of the live demo in both languages', async () => {
  const textsIn = async (lang: 'de' | 'en') =>
    (await loadExercise('live-demo', lang)).steps.flatMap((step) => [
      step.title,
      step.task,
      step.done,
      step.notes,
    ]);
  const [de, en] = [await textsIn('de'), await textsIn('en')];
  expect([...de, ...en].filter((text) => text.length <= 3)).toEqual([]);
  expect(de.filter((text, at) => text === en[at])).toEqual([]);
});
