/** The cloud-init options of a VM. */
import type { GuestConfig } from '#simulator/guests/config.ts';
import { hashOf } from '#simulator/os/shadow.ts';
import { readFile } from '../../files.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';

/**
 * Converts settings to their stored form: reads and encodes the `sshkeys` file and hashes `cipassword`.
 * @throws PveError if the key file cannot be read
 */
export function encodeCloudInitSettings(process: Process, settings: GuestConfig): GuestConfig {
  const { sshkeys, cipassword } = settings;
  const encoded = { ...settings };
  if (sshkeys !== undefined) {
    const file = readFile(process, sshkeys);
    if (!file.ok) return fail(`can't open '${sshkeys}' - No such file or directory`);
    encoded.sshkeys = encodeURIComponent(file.value);
  }
  if (cipassword !== undefined) {
    const salt = process.ctx.randomInt('guests.salt', 0, 0xffffffff).toString(16).padStart(8, '0');
    encoded.cipassword = hashOf(cipassword, salt);
  }
  return encoded;
}
