/** `qm sendkey`: sends key presses to a VM. */

import { VM } from '#simulator/guests/kinds.ts';
import { resetGuest } from '#simulator/guests/lifecycle.ts';
import { configLock } from '#simulator/guests/locks.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { isRunning } from '../guest/start-stop.ts';
import { requireVm, vmidArgument } from './vm-helpers.ts';

/** Key names other than single letters, digits and function keys (`QKeyCode`). */
const NAMES = new Set(
  `alt alt_r apostrophe asterisk backslash backspace bracket_left bracket_right caps_lock comma ctrl ctrl_r delete dot down end
  equal esc grave_accent home insert left less menu meta_l meta_r minus num_lock pgdn pgup print ret right scroll_lock semicolon
  shift shift_r slash spc sysrq tab up`.split(/\s+/),
);
const PLAIN = /^(?:[a-z\d]|f(?:[1-9]|1[0-2])|kp_\w+|0x[\da-f]+)$/;
/** The key combination on which systemd reboots the guest. */
const RESTART = /^ctrl-alt-delete$/;

function* sendKey(process: Process, vmid: string, keys: string): ProgramRun {
  const { ctx, host } = process;
  yield* awaitLock(process, configLock(VM, vmid));
  requireVm(process, vmid);
  if (!isRunning(process, vmid)) fail(`VM ${vmid} not running`);
  const unknown = keys.split('-').find((key) => !NAMES.has(key) && !PLAIN.test(key));
  if (unknown !== undefined) fail(`invalid parameter: ${unknown}`);
  const guest = ctx.world.guests.running[host]?.[vmid];
  if (RESTART.test(keys) && guest?.phase === 'up' && !guest.isHanging) resetGuest(ctx, host, vmid);
  return 0;
}

export const sendkeyCommand: CommandDeclaration = {
  words: ['sendkey'],
  implementedBy: 'PVE::API2::Qemu',
  arguments: [
    vmidArgument,
    { name: 'key', type: 'string', description: 'Key or key combination to send, such as ctrl-alt-delete.' },
  ],
  options: [{ name: 'skiplock', type: 'boolean', description: 'Run the command even if the VM is locked.' }],
  description: 'Send a key press to a VM.',
  run: (process, { text: { vmid = '', key = '' } }) =>
    catchPveError(process, () => sendKey(process, vmid, key)),
};
