/** `qm showcmd`: the command line that starts a VM. */
import { VM } from '#simulator/guests/kinds.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { volumePath } from '#simulator/storage/volume-path.ts';
import type { CommandDeclaration } from '../../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../../pve-cli/errors.ts';
import { syncProgram } from '../../../sync-program.ts';
import type { Process } from '../../../types.ts';
import { requireConfigFile } from '../../guest/guest-helpers.ts';
import { vmidArgument } from '../vm-helpers.ts';
import { kvmOptions } from './options.ts';

/** Quotes like Perl's String::ShellQuote: only words without shell metacharacters stay unquoted. */
function quoted(word: string): string {
  return /^[\w!%+,\-./:@^]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

function pathOf({ ctx, host }: Process, volume: string): string {
  const [, id = '', name = ''] = /^([^:]+):(.+)$/.exec(volume) ?? [];
  const storage = storagesOf(ctx.world, host).find((other) => other.id === id);
  const path = storage && volumePath(storage, name);
  return path ?? fail(storage ? `unable to parse volume ID '${volume}'` : `storage '${id}' does not exist`);
}

function show(process: Process, vmid: string, snapshot: string | undefined, isPretty: boolean): number {
  const { config, snapshots } = requireConfigFile(process, VM, vmid);
  const shown =
    snapshot === undefined ? config : (snapshots[snapshot] ?? fail(`snapshot '${snapshot}' does not exist`));
  const file = process.ctx.world.os[process.host]?.files['/etc/iscsi/initiatorname.iscsi']?.content;
  const initiator = /^InitiatorName=(\S+)/m.exec(file ?? '')?.[1];
  const options = kvmOptions({
    vmid,
    config: shown,
    pathOf: (volume) => pathOf(process, volume),
    initiator,
  }).map(([name, value]) => (value === undefined ? name : `${name} ${quoted(value)}`));
  process.out(`${['/usr/bin/kvm', ...options].join(isPretty ? ' \\\n  ' : ' ')}\n`);
  return 0;
}

export const showcmdCommand: CommandDeclaration = {
  words: ['showcmd'],
  implementedBy: 'PVE::CLI::qm',
  arguments: [vmidArgument],
  options: [
    { name: 'pretty', type: 'boolean', description: 'Print each option on its own line.' },
    {
      name: 'snapshot',
      type: 'string',
      maxLength: 40,
      description: 'Use the configuration that was saved with this snapshot.',
    },
  ],
  description: 'Show the QEMU command line that starts a VM.',
  run: (process, { text: { vmid = '', snapshot, pretty } }) =>
    catchPveError(process, () => syncProgram(() => show(process, vmid, snapshot, pretty === '1'))),
};
