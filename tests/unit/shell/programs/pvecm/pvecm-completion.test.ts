import { describe, expect, it } from 'vitest';
import { pvecm } from '#shell/programs/pvecm/pvecm.ts';
import type { ShellContext } from '#shell/types.ts';
import { openShell } from '../../../support/shell.ts';

describe('completion of pvecm', () => {
  const { world } = openShell('pair');
  const ctx: Pick<ShellContext, 'world'> = { world };

  function complete(...words: readonly string[]): string[] {
    const unused = () => {
      throw new Error('completion changes nothing');
    };
    const readOnlyContext: ShellContext = {
      ...ctx,
      nowMs: 0,
      emit: unused,
      because: unused,
      schedule: unused,
      cancel: unused,
      randomInt: unused,
    };
    return (pvecm.complete?.({ ctx: readOnlyContext, host: 'PMX1' }, ['pvecm', ...words]) ?? []).map(
      ({ text }) => text,
    );
  }

  it('offers subcommands, nested subcommands, options and nodes', () => {
    expect(complete('s')).toEqual(['status']);
    expect(complete('qdevice', '').toSorted()).toEqual(['remove', 'setup']);
    expect(complete('create', '--tok')).toEqual(['--token-coefficient']);
    expect(complete('create', '--link')).toHaveLength(8);
    expect(complete('delnode', '')).toContain('PMX2');
    expect(complete('delnode', '')).not.toContain('PMX1');
  });

  it('offers nothing after an unknown subcommand', () => {
    expect(complete('nonsense', '')).toEqual([]);
  });
});
