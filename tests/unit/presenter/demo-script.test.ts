import lists from 'virtual:exercise-demo-lists';
import { describe, expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { planOfDeck } from '#course/demo/plan.ts';
import { playableSteps, type RecordedStep } from '#course/demo/recording.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { captureStills } from '#presenter/demo/capture.ts';
import { COLUMNS, type ExcerptLine, excerptOf, ROWS, rowCount } from '#presenter/demo/excerpt.ts';
import { liveScript, recordedScript, type ScriptStep } from '#presenter/demo/script.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';

const { start, steps } = await loadExercise('live-demo', 'en');

function capture(played: typeof steps, script: readonly ScriptStep[]) {
  if (!start) throw new Error('The live demo has no cluster.');
  const simulation = simulationOf(start);
  openSessions(simulation, 'en');
  return runSync(captureStills(simulation, played, script, 'en'));
}

const stillIds = (script: readonly ScriptStep[]) =>
  script.flatMap(({ step, still }) => (still ? step.id : []));

describe('the live demo in print', () => {
  it.each(['short', 'webinar'])('has the steps of the deck "%s" in its script', (deck) => {
    const plan = planOfDeck(deck, lists);
    expect(liveScript(steps, plan, 'en').map(({ step }) => step.id)).toEqual(plan.steps);
  });

  it('has six stills in the webinar', () => {
    expect(stillIds(liveScript(steps, planOfDeck('webinar', lists), 'en'))).toEqual([
      'qdevice',
      'replicate',
      'arm',
      'plug',
      'recovery',
      'measure',
    ]);
  });

  it('has a still of each step of a short selection, and of the end of a long one', () => {
    const idsOf = (ids: readonly string[]) => stillIds(liveScript(steps, { steps: ids }, 'en'));
    expect(idsOf(['alone', 'vm'])).toEqual(['alone', 'vm']);
    expect(idsOf(['create', 'alone', 'witness', 'packages', 'storage', 'vm', 'container'])).toEqual([
      'create',
      'packages',
      'container',
    ]);
  });

  it('shows the deciding lines below their command, whichever step gets a still', () => {
    const script = steps.flatMap(({ id }) => liveScript(steps, { steps: [id] }, 'en'));
    const stills = capture(steps, script);
    expect(stills).toHaveLength(steps.length);
    for (const { title, terminal } of stills) {
      expect(rowCount(terminal), title).toBeLessThanOrEqual(ROWS);
      expect(terminal.map(({ kind }) => kind).join(), title).toMatch(/command.*highlight/);
      const wrapped = terminal.filter(({ kind, text }) => kind === 'highlight' && text.length > COLUMNS);
      expect(wrapped, title).toEqual([]);
    }
    const [plug, measure] = ['plug', 'measure'].map(
      (id) => stills[steps.findIndex((step) => step.id === id)],
    );
    expect(plug?.terminal[0]).toEqual({ kind: 'fault', text: expect.stringContaining('PMX1') });
    expect(plug?.view.nodes.map(({ isOn }) => isOn)).toEqual([false, true]);
    expect(measure?.powerCut?.downtimeMs).toBeGreaterThan(60_000);
  });
});

describe('a recorded demo in print', () => {
  const recorded = (
    id: number,
    lines: readonly string[],
    more: Partial<RecordedStep> = {},
  ): RecordedStep => ({
    id,
    title: 'Step',
    caption: '',
    waitMs: 100,
    keepsRunning: false,
    state: '',
    actions: lines.map((text) => ({ afterMs: 2000, input: { kind: 'shell.line', session: 'PMX2', text } })),
    ...more,
  });

  it('omits the answers to prompts', () => {
    const demo = [recorded(0, ['apt install corosync-qdevice', 'y # secret'], { result: 'Installed.' })];
    const [still] = capture(playableSteps(demo), recordedScript(demo, 'en'));
    expect(still?.caption).toBe('Installed.');
    expect(still?.terminal[0]?.text).toBe('PMX2# apt install corosync-qdevice');
    expect(JSON.stringify([still?.terminal, still?.steps[0]?.actions])).not.toContain('secret');
  });

  it('has stills of the commented steps and of the end, if it is long', () => {
    const demo = Array.from({ length: 9 }, (_, id) =>
      recorded(id, ['date'], id === 3 ? { result: 'Late.' } : {}),
    );
    const stills = capture(playableSteps(demo), recordedScript(demo, 'en'));
    expect(stills.map((still) => still.steps.length)).toEqual([4, 5]);
  });
});

describe('the terminal of a still', () => {
  const command = { host: 'PMX1', text: 'seq 99' };
  const output = Array.from(
    { length: 99 },
    (_, at): ExcerptLine => ({ kind: at === 50 ? 'highlight' : 'output', text: String(at) }),
  );

  it('keeps the lines around the highlighted one and marks the gaps', () => {
    expect(excerptOf([command], output).map(({ text }) => text)).toEqual(
      'PMX1# seq 99|…|48|49|50|51|52|…'.split('|'),
    );
  });

  it('shortens a very long line', () => {
    const [line] = excerptOf([{ ...command, text: 'x'.repeat(5000) }], []);
    expect(line?.text).toHaveLength(2 * COLUMNS);
  });
});
