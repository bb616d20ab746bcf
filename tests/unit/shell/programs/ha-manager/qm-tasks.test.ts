import { describe, expect, it } from 'vitest';
import { tasksOf } from '#simulator/tasks/tasks.ts';
import { taskLogPath } from '#simulator/tasks/upid.ts';
import { haCluster, SETTLED_MS } from './ha-cluster.ts';

type Cluster = ReturnType<typeof haCluster>;

/** Returns type, guest and status of a host's tasks, oldest first, without those of the setup. */
function taskSummaries({ world }: Cluster, host = 'PMX1'): string[] {
  return tasksOf(world, host)
    .filter(({ type }) => type !== 'qmcreate' && type !== 'startall')
    .map(({ type, id, status }) => `${type} ${id}: ${status}`)
    .toReversed();
}

function lastLog({ world }: Cluster, host = 'PMX1'): string {
  const [task] = tasksOf(world, host);
  return world.os[host]?.files[taskLogPath(task?.upid ?? '')]?.content ?? '';
}

describe('qm tasks', () => {
  it('record the error that the terminal shows', () => {
    const cluster = haCluster([100], []);
    cluster.run('PMX1', 'qm start 100; qm start 100; qm shutdown 100 --timeout 1; qm stop 100; qm start 999');
    expect(taskSummaries(cluster)).toEqual([
      'qmstart 100: OK',
      'qmstart 100: VM 100 already running',
      'qmshutdown 100: VM quit/powerdown failed - got timeout',
      'qmstop 100: OK',
      "qmstart 999: Configuration file 'nodes/PMX1/qemu-server/999.conf' does not exist",
    ]);
    expect(lastLog(cluster)).toMatch(/^\nTASK ERROR: Configuration file '.*' does not exist\n$/);
  });

  it('record an interrupt when the worker is terminated', () => {
    const cluster = haCluster([100], []);
    cluster.run('PMX1', 'qm start 100');
    cluster.run('PMX1', 'timeout 2 qm shutdown 100');
    expect(taskSummaries(cluster).at(-1)).toBe('qmshutdown 100: received interrupt');
  });

  it('are also created when HA starts and stops a VM', () => {
    const cluster = haCluster([100]);
    cluster.advance(SETTLED_MS);
    expect(taskSummaries(cluster)).toEqual(['qmstart 100: OK']);
    expect(lastLog(cluster)).toBe('task started by HA resource agent\nTASK OK\n');
    cluster.run('PMX1', 'qm shutdown 100');
    expect(lastLog(cluster)).toBe('Requesting HA stop for VM 100\nTASK OK\n');
    cluster.advance(SETTLED_MS);
    expect(taskSummaries(cluster).slice(1)).toEqual(['hastop 100: OK', 'qmshutdown 100: OK']);
  });
});
