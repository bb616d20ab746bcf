import { describe, expect, test } from 'vitest';
import { taskLog, tasksOfNode } from '#shell/api/tasks.ts';
import { requestOutput, requestText } from '#shell/requests.ts';
import { openClicker } from '../course/web-interface/clicker.ts';

async function open(cluster = 'pair', setup = '') {
  const clicker = await openClicker({ cluster }, setup);
  const send = (request) => clicker.stage.apply({ kind: 'shell.request', host: 'PMX1', ...request });
  return { ...clicker, send, wait: (ms) => clicker.stage.apply({ kind: 'advance', ms }) };
}

describe('requests of the web interface', () => {
  test('run beside a busy terminal and leave no session behind', async () => {
    const { stage, send, request } = await open();
    stage.apply({ kind: 'shell.open', session: 'PMX1', host: 'PMX1' });
    stage.apply({ kind: 'shell.line', session: 'PMX1', text: 'sleep 100' });
    send({ line: 'hostname' });
    expect(request().exitCode).toBe(0);
    expect(requestOutput(stage.world, request())).toBe('PMX1\n');
    expect(Object.keys(stage.world.shell.sessions)).toEqual(['PMX1']);
  });

  test('an answer that is not asked for never runs as a command', async () => {
    const { stage, send, wait, request } = await open();
    send({ line: 'false', answers: ['poweroff'] });
    wait(60_000);
    expect(stage.world.os.PMX1.boot).toBe('up');
    expect(request()).toMatchObject({ exitCode: 1, answers: [] });
  });

  test('a question without an answer ends the command', async () => {
    const { send, request } = await open();
    send({ line: 'read name' });
    expect(request().exitCode).toBe(1);
  });

  test('are shown without a container’s password', () => {
    const line = "pct create 101 t --password 'it'\\''s secret' --cores 1";
    expect(requestText({ host: 'PMX1', line })).toBe('PMX1# pct create 101 t --password ******** --cores 1');
  });

  test('record the task that their command starts', async () => {
    const { send, wait, request } = await open('pair', 'PMX1# qm create 100');
    send({ line: 'qm start 100' });
    wait(10_000);
    expect(request().upid).toContain(':qmstart:100:');
  });

  test('can run as a task of their own, which gets the output and the error', async () => {
    const { stage, send, wait, request } = await open();
    send({ line: 'echo one; sleep 5; zpool create tank nodisk', task: { type: 'zfscreate', id: 'tank' } });
    const log = () => taskLog(stage.world, 'PMX1', request().upid, 0, 50).map(({ t }) => t);
    expect(log()).toEqual(['one']);
    wait(10_000);
    expect(log().at(-1)).toMatch(/^TASK ERROR: /);
    expect(tasksOfNode(stage.world, 'PMX1')[0].type).toBe('zfscreate');
  });

  test('list a stored HA migration once', async () => {
    const { stage, send, wait, request } = await open('pair', 'PMX1# qm create 100; ha-manager add vm:100');
    wait(60_000);
    send({ line: 'qm migrate 100 PMX2 --online 1', task: { type: 'hamigrate', id: '100' } });
    wait(10_000);
    const tasks = tasksOfNode(stage.world, 'PMX1').filter(({ type }) => type === 'hamigrate');
    expect(tasks).toMatchObject([{ upid: request().upid, status: 'OK' }]);
  });

  test('end when their node loses power, and replay to the same World', async () => {
    const { stage, simulation, send, wait, request } = await open();
    send({ line: 'sleep 100' });
    wait(1000);
    stage.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
    wait(1000);
    expect(request().exitCode).toBe(129);
    const before = JSON.stringify(stage.world);
    simulation.replay(simulation.journal);
    expect(JSON.stringify(stage.world)).toBe(before);
  });
});
