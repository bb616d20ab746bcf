/** The `ssh-copy-id` command. Its work is shared with `pvecm qdevice setup`. */
import { localText } from '#simulator/os/files/config-files.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { NotSimulated } from '../../not-simulated.ts';
import type { Program } from '../../types.ts';
import { declareOptions, parseOptions } from '../options.ts';
import { copyKey } from '../pvecm/ssh-copy-id.ts';

export const sshCopyId: Program = {
  name: 'ssh-copy-id',
  summary: { de: 'SSH-Schlüssel auf einem Host hinterlegen', en: 'install an SSH key on another host' },
  *run(process) {
    const parsed = parseOptions(declareOptions('-i='), process.args, { missing: '-Ffnopstx' });
    const target = parsed.ok ? parsed.options.operands[0]?.replace(/^root@/, '').toLowerCase() : undefined;
    if (!parsed.ok || target === undefined) {
      process.err('Usage: ssh-copy-id [-i identity_file] [user@]hostname\n');
      return 1;
    }
    if (target.includes('@')) throw new NotSimulated('for users other than root');
    const own = ['/root/.ssh/id_ed25519'].find((path) => localText(process.ctx.world, process.host, path));
    const identity = parsed.options.value('i')?.replace(/\.pub$/, '') ?? own;
    return (yield* copyKey(process, target, identity && normalise(identity, process.cwd))) ? 0 : 1;
  },
};
