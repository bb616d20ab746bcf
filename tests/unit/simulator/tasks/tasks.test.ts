import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { journalOf } from '#simulator/journal.ts';
import { endTask, logTask, startTask, tasksOf } from '#simulator/tasks/tasks.ts';
import { formatUpid, parseUpid, taskLogPath } from '#simulator/tasks/upid.ts';
import { createPmxcfsLab, type PmxcfsLab } from '../pmxcfs/lab.ts';

const SPEC = { type: 'qmstart', id: '100' };

function fileOf(lab: PmxcfsLab, path: string, host = 'PMX1'): string | undefined {
  return lab.world.os[host]?.files[path]?.content;
}

function journal(lab: PmxcfsLab, host = 'PMX1'): string[] {
  return journalOf(lab.world, host).map(({ identifier, text }) => `${identifier}: ${text}`);
}

describe("a task's UPID", () => {
  it('has the format of Proxmox VE', () => {
    const upid = 'UPID:pve1:00003039:0001E240:637C9A5F:qmigrate:100:root@pam:';
    expect(parseUpid(upid)).toEqual({
      node: 'pve1',
      pid: 12345,
      startTicks: 123456,
      startedAtS: Date.UTC(2022, 10, 22, 9, 46, 7) / 1000,
      type: 'qmigrate',
      id: '100',
      user: 'root@pam',
    });
    expect(taskLogPath(upid)).toBe(`/var/log/pve/tasks/F/${upid}`);
  });

  it('round-trips through formatUpid and parseUpid', async () => {
    const name = fc.record({
      node: fc.stringMatching(/^[a-zA-Z0-9-]{1,12}$/),
      pid: fc.nat(4_194_304),
      startTicks: fc.nat(0xffffffff),
      startedAtS: fc.nat(0xffffffff),
      type: fc.stringMatching(/^[a-z]{1,12}$/),
      id: fc.stringMatching(/^[a-zA-Z0-9_.-]{0,12}$/),
      user: fc.constantFrom('root@pam', 'anna@pve!token'),
    });
    await fc.assert(
      fc.property(name, (one) => {
        expect(parseUpid(formatUpid(one))).toEqual(one);
      }),
    );
  });
});

/** Returns the line of the `startall` task, which every boot creates, from a task list file. */
function bootLine(lab: ReturnType<typeof createPmxcfsLab>, list: string): string {
  return `${fileOf(lab, `/var/log/pve/tasks/${list}`)?.match(/^.*:startall:.*$/m)}\n`;
}

describe('a task', () => {
  it('is listed while it runs and after it ended, with its log in a file', () => {
    const lab = createPmxcfsLab('pair');
    const upid = lab.ask((ctx) => startTask(ctx, 'PMX1', SPEC));
    expect(fileOf(lab, '/var/log/pve/tasks/active')).toBe(`${upid} 0\n${bootLine(lab, 'active')}`);
    expect(tasksOf(lab.world, 'PMX1')).toMatchObject([
      { upid, type: 'qmstart', id: '100', user: 'root@pam' },
      { type: 'startall' },
    ]);
    expect(tasksOf(lab.world, 'PMX1')[0]?.endedAtS).toBeUndefined();
    lab.act((ctx) => logTask(ctx, 'PMX1', upid, 'hello'));
    lab.wait(2000);
    lab.act((ctx) => endTask(ctx, 'PMX1', upid, 'OK'));
    expect(fileOf(lab, taskLogPath(upid))).toBe('hello\nTASK OK\n');
    const [task] = tasksOf(lab.world, 'PMX1');
    expect(task).toMatchObject({ upid, status: 'OK' });
    expect((task?.endedAtS ?? 0) - (task?.startedAtS ?? 0)).toBe(2);
    const ended = task?.endedAtS?.toString(16).toUpperCase();
    expect(fileOf(lab, '/var/log/pve/tasks/index')).toBe(`${bootLine(lab, 'index')}${upid} ${ended} OK\n`);
    expect(fileOf(lab, '/var/log/pve/tasks/active')).toBe(
      `${upid} 1 ${ended} OK\n${bootLine(lab, 'active')}`,
    );
  });

  it('logs its start and end to the journal and the cluster log', () => {
    const lab = createPmxcfsLab('pair');
    const upid = lab.ask((ctx) => startTask(ctx, 'PMX1', SPEC));
    lab.act((ctx) => endTask(ctx, 'PMX1', upid, 'no such\ndisk\n'));
    expect(journal(lab).slice(-4)).toEqual([
      `pvedaemon: <root@pam> starting task ${upid}`,
      `pvedaemon: start VM 100: ${upid}`,
      'pvedaemon: no such disk',
      `pvedaemon: <root@pam> end task ${upid} no such disk`,
    ]);
    expect(lab.read('PMX2', '/etc/pve/.clusterlog')).toContain(`end task ${upid} no such disk`);
    expect(fileOf(lab, taskLogPath(upid))).toBe('TASK ERROR: no such disk\n');
  });

  it('has no status after a power loss until the next boot detects it', () => {
    const lab = createPmxcfsLab('pair');
    const upid = lab.ask((ctx) => startTask(ctx, 'PMX1', SPEC));
    lab.act((ctx) => logTask(ctx, 'PMX1', upid, 'half way'));
    const silent = lab.ask((ctx) => startTask(ctx, 'PMX1', { type: 'vzdump', id: '' }));
    lab.fault({ kind: 'power-off', host: 'PMX1' });
    lab.act((ctx) => endTask(ctx, 'PMX1', upid, 'OK'));
    expect(fileOf(lab, taskLogPath(upid))).toBe('half way\n');
    expect(tasksOf(lab.world, 'PMX1').map(({ status }) => status)).toEqual([undefined, undefined, 'OK']);
    lab.fault({ kind: 'power-on', host: 'PMX1' });
    lab.wait(120_000);
    const statusOf = new Map(tasksOf(lab.world, 'PMX1').map((task) => [task.upid, task.status]));
    expect(statusOf.get(upid)).toBe('unexpected status');
    expect(statusOf.get(silent)).toBe('unable to read tail (got 0 bytes)');
  });

  it('stays listed after many later tasks, while the active file holds only 25', () => {
    const lab = createPmxcfsLab('pair');
    const running = lab.ask((ctx) => startTask(ctx, 'PMX1', { type: 'qmigrate', id: '101' }));
    for (let number = 0; number < 40; number++) {
      const upid = lab.ask((ctx) => startTask(ctx, 'PMX1', { type: 'qmstart', id: `${200 + number}` }));
      lab.wait(1500);
      lab.act((ctx) => endTask(ctx, 'PMX1', upid, 'OK'));
    }
    const active = fileOf(lab, '/var/log/pve/tasks/active')?.trimEnd().split('\n') ?? [];
    expect(active).toHaveLength(25);
    expect(active[0]).toBe(`${running} 0`);
    const tasks = tasksOf(lab.world, 'PMX1');
    expect(tasks.map(({ id }) => id)).toEqual([
      ...Array.from({ length: 40 }, (_, at) => `${239 - at}`),
      '101',
      '',
    ]);
  });
});
