/** The pages that show what a read-only command prints. */
import type { ShellWorld } from '../../shell/types.ts';
import type { Click } from './action.ts';
import type { ParsedCommand } from './command-line.ts';
import { DATACENTER } from './menus.ts';

/** What a command prints and its page does not show. */
export type Gap = 'votes' | 'qdevice' | 'filter' | 'files';

export function recognizeLook({ host, words }: ParsedCommand, _world: ShellWorld): Click | undefined {
  if (words.join(' ') === 'pvesr status') return { host, resource: `node/${host}`, page: 'replication' };
  if (words.join(' ') === 'ha-manager status') return { host, resource: DATACENTER, page: 'ha' };
  return undefined;
}
