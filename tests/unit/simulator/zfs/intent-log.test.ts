import { describe, expect, it } from 'vitest';
import { openShell } from '../../support/shell.ts';

/**
 * Writes a line per second to datasets with sync=standard and sync=always, cuts the power, and counts the surviving
 * lines.
 */
function linesAfterCrash(seconds: number): Record<'standard' | 'always', number> {
  const node = openShell();
  node.run('PMX1', 'zpool create tank mirror nvme-A nvme-B');
  node.run('PMX1', 'zfs create tank/standard; zfs create -o sync=always tank/always');
  const note = 'date +%s | tee -a /tank/standard/log >> /tank/always/log';
  node.run('PMX1', `for i in $(seq ${seconds}); do ${note}; sleep 1; done`);
  node.fault({ kind: 'power-off', host: 'PMX1' });
  node.fault({ kind: 'power-on', host: 'PMX1' });
  node.advance(90_000);
  node.open('PMX1');
  const count = (name: string) => Number(node.run('PMX1', `cat /tank/${name}/log | wc -l`).text);
  return { standard: count('standard'), always: count('always') };
}

describe('after a power failure', () => {
  it.each([7, 12, 13])('all %i lines survive with sync=always, but not with sync=standard', (lines) => {
    const { standard, always } = linesAfterCrash(lines);
    expect(always).toBe(lines);
    expect(standard).toBeLessThan(lines);
    expect(standard).toBeGreaterThanOrEqual(lines - 6);
  });
});
