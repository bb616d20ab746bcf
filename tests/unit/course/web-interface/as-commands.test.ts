/** A click in the web interface has the same effect as its command, but its shell session is hidden. */
import { expect, it } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { succeededLine } from '#shell/typed-line.ts';
import { operationsOf } from '#simulator/story/operations.ts';
import { openShell } from '../../support/shell.ts';

function dualNode() {
  const simulation = simulationOf(DUAL_NODE);
  return {
    simulation,
    click: (line: string) => simulation.apply({ kind: 'shell.request', host: 'PMX1', line }),
    print: (host: string, text: string) => openShell(simulation).run(host, text).text,
  };
}

it('a click does not appear as a login', () => {
  const { click, print } = dualNode();
  const logins = () =>
    print('PMX1', "who | wc -l; uptime | grep -o '[0-9]* user'; ps aux | grep -c -- '-bas[h]'");
  const before = logins();
  click('sleep 600');
  expect(logins()).toBe(before);
  expect(print('PMX1', 'w; last; ps aux; history')).not.toMatch(/web:\d|sleep 600/);
});

it('a click is quoted by explain as the cause of a fault', () => {
  const { simulation, click, print } = dualNode();
  click('systemctl stop corosync');
  simulation.apply({ kind: 'advance', ms: 30_000 });
  const story = print('PMX2', 'explain');
  expect(story).toContain('systemctl stop corosync');
  expect(story).not.toMatch(/web:\d/);
});

it('a click gives the timeline the same operations as typing', () => {
  const line = 'ha-manager set vm:100 --max_restart 3';
  const operations = (act: (run: ReturnType<typeof dualNode>) => unknown) => {
    const run = dualNode();
    act(run);
    run.simulation.apply({ kind: 'advance', ms: 5000 });
    const { world, startMs } = run.simulation;
    return operationsOf(world, succeededLine)
      .filter(({ atMs }) => atMs >= startMs)
      .map((operation) => ({ ...operation, atMs: 0, seq: 0 }));
  };
  const clicked = operations(({ click }) => click(line));
  expect(JSON.stringify(clicked)).toContain(line);
  expect(clicked).toEqual(operations(({ print }) => print('PMX1', line)));
});
