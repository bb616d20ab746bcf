/** `chown`, for the files of corosync-qnetd. No other simulated service depends on who owns a file. */

import { placeFile } from '#simulator/os/files/local-space.ts';
import { statFile } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { strerror } from '../../strerror.ts';
import { ownerName } from '../zfs/accounts.ts';
import { GnuError, missingOperand, quoted, syncGnuProgram, warn } from './gnu.ts';

const SIMULATED = '/etc/corosync/qnetd';

export const chown = syncGnuProgram(
  {
    name: 'chown',
    synopsis: '[OPTION]... [OWNER][:[GROUP]] FILE...',
    summary: { de: 'Besitzer und Gruppe ändern', en: 'change file owner and group' },
    options: ['-R/--recursive'],
  },
  (process, options) => {
    const [spec, ...names] = options.operands;
    if (spec === undefined) throw missingOperand('chown');
    if (names.length === 0)
      throw new GnuError(`missing operand after ${quoted(spec)}\nTry 'chown --help' for more information.`);
    const targets = names.map((name) => ({ name, found: statFile(process, name) }));
    if (
      process.container ||
      targets.some(({ found }) => found.ok && !`${found.value.path}/`.startsWith(`${SIMULATED}/`))
    )
      throw new NotSimulated(`chown outside ${SIMULATED}`);
    const [owner, given] = (['user', 'group'] as const).map((kind, index) => {
      const part = spec.split(/:(.*)/)[index];
      const name = part && ownerName(process, { kind, owner: part });
      if (part && !name) throw new GnuError(`invalid ${kind}: ${quoted(spec)}`);
      return name || undefined;
    });
    const group = spec.endsWith(':') ? owner : given;
    const { files = {} } = process.ctx.world.os[process.host] ?? {};
    for (const { name, found } of targets) {
      if (!found.ok) warn(process, 'chown', `cannot access ${quoted(name)}: ${strerror(found.errno)}`);
      else
        for (const [path, node] of Object.entries(files))
          if (
            path === found.value.path ||
            (options.has('recursive') && path.startsWith(`${found.value.path}/`))
          )
            placeFile(files, path, { ...node, owner: owner ?? node.owner, group: group ?? node.group });
    }
    return targets.every(({ found }) => found.ok) ? 0 : 1;
  },
);
