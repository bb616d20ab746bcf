import { describe, expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { highlightPattern, markableLines } from '#course/demo/highlight.ts';
import { DemoPlayer } from '#course/demo/player.ts';
import { recordSteps } from '#course/demo/record-steps.ts';
import { commandOf, playableSteps } from '#course/demo/recording.ts';
import { replayRecording, verifyRecording } from '#course/demo/verify-recording.ts';
import { simulationTarget } from '#course/script/target.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { describeChangedSteps } from '#presenter/custom/changed-text.ts';
import { openSessions } from '#widgets/workbench/scene/cluster-scene.ts';

function fresh() {
  const simulation = simulationOf(DUAL_NODE);
  openSessions(simulation, 'en');
  return simulation;
}

function* begin() {
  yield 0;
  return fresh();
}

const line = (session, text) => ({ kind: 'shell.line', session, text });
const fault = (kind, host) => ({ kind: 'hardware.fault', fault: { kind, host } });
const wait = (seconds) => ({ kind: 'advance', ms: seconds * 1000 });

function record(...inputs) {
  const simulation = fresh();
  for (const input of inputs) simulation.apply(input);
  return runSync(recordSteps(begin, { ...simulation.journal, startMs: simulation.startMs }));
}

function play(steps) {
  const simulation = fresh();
  const player = new DemoPlayer(playableSteps(steps), simulationTarget(simulation));
  expect(player.jump(steps.length)).toBeUndefined();
  const { world } = simulation;
  return { player, simulation, world, screen: world.output.map(({ text }) => text).join('') };
}

const check = (steps) => runSync(verifyRecording(fresh(), steps));

describe('a recorded failover', () => {
  const steps = record(
    wait(100),
    line('PMX2', 'ha-manger status'),
    wait(200),
    line('PMX2', ''),
    fault('power-off', 'PMX1'),
    wait(900),
    line('PMX2', 'qm status 100'),
    wait(300),
  );

  it('has one step for each command and fault, and marks the typo', () => {
    expect(steps.map((step) => commandOf(step)?.line)).toEqual([
      'ha-manger status',
      undefined,
      'qm status 100',
    ]);
    expect(steps.map(({ exitCode }) => exitCode)).toEqual([127, undefined, 0]);
  });

  it('keeps the wait for the failover, but drops the presenter’s idle time', () => {
    expect(steps[0].waitMs).toBeLessThan(3000);
    expect(steps[1].waitMs).toBeGreaterThan(120_000);
    expect(steps[1].waitMs).toBeLessThan(400_000);
    expect(play(steps).screen).toContain('status: running');
  });

  it('still ends as recorded without the typo', () => {
    expect(check(steps.slice(1))).toEqual([]);
  });

  it('names the steps whose outcome an edit has changed', () => {
    const hurried = check(steps.with(1, { ...steps[1], waitMs: 5000 }));
    expect(hurried.map(({ index }) => index)).toEqual([1, 2]);
    expect(hurried[1].outcome.exitCode).not.toBe(0);
  });

  it('names a step that cannot be played', () => {
    const onDeadHost = { ...steps[2], actions: [{ afterMs: 0, input: line('PMX1', 'uptime') }] };
    expect(check([steps[1], onDeadHost])).toEqual([{ index: 1, outcome: undefined }]);
  });

  it('returns to a step after the presenter has taken over', () => {
    const { player, simulation } = play(steps);
    player.takeOver();
    simulation.apply(fault('power-off', 'PMX2'));
    player.jump(2);
    expect(simulation.world.hardware.hosts.PMX2.power).toBe('on');
    expect(Object.keys(simulation.world.guests.running.PMX2)).toContain('100');
  });
});

describe('recorded node maintenance', () => {
  const steps = record(
    line('PMX1', 'ha-manager crm-command node-maintenance enable PMX1'),
    wait(300),
    line('PMX1', 'ha-manager status'),
    wait(60),
  );

  it('waits until the guests have started, and no longer', () => {
    const { screen } = play(steps);
    expect(screen).toContain('service ct:101 (PMX2, started)');
    expect(screen).toContain('service vm:100 (PMX2, started)');
    expect(steps[0].waitMs).toBeLessThan(120_000);
    expect(check(steps)).toEqual([]);
  });

  it('fails the check with any wait after which a guest is still starting', () => {
    const hurried = [35, 40, 45, 50]
      .map((seconds) => steps.with(0, { ...steps[0], waitMs: seconds * 1000 }))
      .filter((edited) => play(edited).screen.includes('starting'));
    expect(hurried).not.toEqual([]);
    for (const edited of hurried)
      expect(describeChangedSteps('en', edited, check(edited))).toContain('different state');
  });

  it('passes the check in a deck that stored no progress', () => {
    expect(check(steps.map(({ progress: _, ...step }) => step))).toEqual([]);
  });
});

it.each([
  ['ha-manager migrate ct:101 PMX2', 'ha-manager status', 'ct:101 (PMX2, started)'],
  ['ha-manager set vm:100 --state stopped', 'ha-manager status', 'vm:100 (PMX1, stopped)'],
  ['zpool scrub tank', 'zpool status tank', 'scrub repaired'],
  ['a=$(date +%s)', '[ $(($(date +%s) - a)) -gt 60 ] && echo la""te || echo early', 'late'],
])('prints the recorded result after %s', (action, question, result) => {
  const steps = record(line('PMX1', action), wait(400), line('PMX1', question), wait(100));
  expect(play(steps).screen).toContain(result);
  expect(steps[1].waitMs).toBeLessThan(5000);
});

it('keeps directories, continuation lines, editors and interrupted commands', () => {
  const steps = record(
    ...['cd /tmp', 'for n in a b', 'do touch $n; done', 'nano note'].flatMap((text) => [
      line('PMX1', text),
      wait(20),
    ]),
    { kind: 'shell.type', session: 'PMX1', data: 'hello\u0018y\r' },
    wait(5),
    line('PMX1', 'ping PMX2'),
    wait(3),
    { kind: 'shell.key', session: 'PMX1', key: 'ctrl-c' },
    wait(5),
    line('PMX1', 'ls /tmp/a /tmp/b && cat /tmp/note'),
    wait(5),
  );
  expect(steps.map(({ actions }) => actions.length)).toEqual([1, 2, 2, 2, 1]);
  expect(steps.at(-1).exitCode).toBe(0);
  expect(check(steps)).toEqual([]);
});

it('keeps a wait that a later step depends on', () => {
  const steps = record(
    line('PMX1', 'a=$(date +%s)'),
    wait(90),
    line('PMX1', '[ $(($(date +%s) - a)) -gt 60 ]'),
    wait(1),
  );
  expect(steps[0].waitMs).toBe(90_000);
  expect(check(steps)).toEqual([]);
});

it('refuses runs without inputs and past the limits', () => {
  expect(record(wait(10))).toBe('empty');
  expect(record(...Array(101).fill(line('PMX1', 'cd')))).toBe('too-many-steps');
  expect(runSync(recordSteps(begin, { entries: [], startMs: 0, endMs: 7 * 3_600_000 }))).toBe('too-long');
});

describe('recorded clicks', () => {
  const click = (host, line, answers?) => ({ kind: 'shell.request', host, line, answers });
  const inputsOf = (steps) => steps.map(({ actions }) => actions.map(({ input }) => input));

  it('become commands on their hosts, with only the answers that were asked for', () => {
    const asking = 'sleep 2; read name; echo "[$name]"';
    const steps = record(
      click('PMX2', 'qm start 999'),
      wait(10),
      click('PMX1', asking, ['first', 'poweroff']),
      wait(10),
    );
    expect(inputsOf(steps)).toEqual([
      [line('PMX2', 'qm start 999')],
      [line('PMX1', asking), line('PMX1', 'first')],
    ]);
    expect(steps.map(({ exitCode }) => exitCode > 0)).toEqual([true, false]);
    expect(play(steps).screen).toContain('[first]');
    expect(check(steps)).toEqual([]);
  });

  it('run beside a terminal that is busy', () => {
    const steps = record(line('PMX1', 'watch qm list'), wait(5), click('PMX1', 'qm start 999'), wait(10));
    expect(steps.map(commandOf)).toEqual([
      { on: 'PMX1', line: 'watch qm list' },
      { on: 'PMX1', line: 'qm start 999' },
    ]);
    expect(steps[1].exitCode).toBeGreaterThan(0);
    expect(check(steps)).toEqual([]);
  });
});

describe('a highlighted line', () => {
  const steps = record(fault('power-off', 'PMX1'), wait(900), line('PMX2', 'pvecm status'), wait(5));
  const marked = steps.with(1, { ...steps[1], highlight: 'Total votes: 2', result: 'Still quorate.' });

  it('is offered from the output of its own step', () => {
    const [powerCut, status] = runSync(replayRecording(fresh(), steps));
    expect(powerCut.lines).toEqual([]);
    expect(status.lines).toContain('Total votes: 2');
    expect(status.lines.join()).not.toContain('pvecm status');
  });

  it('marks that line alone, and comes with the result', () => {
    const { show, done } = playableSteps(marked)[1];
    const lines = play(marked).screen.split(/\r?\n/);
    expect(lines.filter((one) => show[0].test(one))).toEqual([expect.stringMatching(/^Total votes: +2$/)]);
    expect(done).toBe('Still quorate.');
    expect(check(marked)).toEqual([]);
  });

  it('is reported by the check once it no longer appears', () => {
    const edited = marked.slice(1);
    expect(describeChangedSteps('en', edited, check(edited))).toContain(
      'the highlighted line “Total votes: 2”',
    );
  });

  it('is text and never a pattern', () => {
    expect(highlightPattern('a.* (b').test('  a.*   (b ')).toBe(true);
    expect(highlightPattern('a.*').test('abc')).toBe(false);
  });

  it('matches a line that was too long to store whole', () => {
    const long = `${'x'.repeat(199)} tail`;
    const [stored] = markableLines([{ session: 'PMX1', stream: 'stdout', text: `${long}\n` }], 'PMX1');
    expect(highlightPattern(stored).test(long)).toBe(true);
  });
});
