/** The forecast of a guest's recovery matches what the simulation then does. */
import { describe, expect, it } from 'vitest';
import { type Forecast, forecast } from '#shell/forecast.ts';
import { openShell, type Shell } from '../support/shell.ts';

function runForecast(terminal: Shell, ...vmids: readonly string[]): Forecast {
  const steps = forecast(terminal.world, vmids);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

function clusterWithGuest(): Shell {
  const terminal = openShell('trio');
  terminal.run('PMX1', ['qm create 100 --name web', 'ha-manager add vm:100']);
  terminal.advance(120_000);
  return terminal;
}

describe('the forecast', () => {
  it('predicts the millisecond and the node at which a failed guest responds again', () => {
    const terminal = clusterWithGuest();
    terminal.fault({ kind: 'power-off', host: 'PMX1' });
    terminal.advance(12_345);
    const before = structuredClone(terminal.world.kernel);
    const back = runForecast(terminal, '100').get('100');
    expect(terminal.world.kernel).toEqual(before);
    if (!back) throw new Error('It never comes back.');
    const answers = () => Object.values(terminal.world.guests.answering['100'] ?? []).at(-1);
    terminal.advance(back.atMs - terminal.world.kernel.nowMs - 1);
    expect(answers()?.untilAtMs).toBeDefined();
    terminal.advance(1);
    expect(answers()).toEqual({ host: back.host, sinceMs: back.atMs });
    expect(back.host).not.toBe('PMX1');
  });

  it('omits a guest that is never restarted', () => {
    const terminal = clusterWithGuest();
    for (const host of ['PMX1', 'PMX2']) terminal.fault({ kind: 'power-off', host });
    expect(runForecast(terminal, '100').size).toBe(0);
  });
});
