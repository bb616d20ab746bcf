/** The certificate database of corosync-qnetd. */
import type { Context } from '../kernel/types.ts';
import { localFileSystem } from '../os/files/filesystem.ts';
import { putFile } from '../os/files/put-file.ts';
import type { OsWorld } from '../os/types.ts';
import { CERTIFICATES, QNETD_STORE } from './qdevice-requirements.ts';

/** The output of `corosync-qnetd-certutil -i` (recorded with 3.0.3). */
const CREATED =
  'Creating new key and cert db\npassword file contains no data\n' +
  `Creating new noise file ${QNETD_STORE}/noise.txt\nCreating new CA\n\n\n` +
  'Generating key.  This may take a few moments...\n\nIs this a CA certificate [y/N]?\n' +
  'Enter the path length constraint, enter to skip [<0 for unlimited path]: > ' +
  'Is this a critical extension [y/N]?\n\n\nGenerating key.  This may take a few moments...\n\n' +
  'Notice: Trust flag u is set automatically if the private key is present.\n' +
  `QNetd CA certificate is exported as ${CERTIFICATES.exported}\n`;

/**
 * `corosync-qnetd-certutil -i`, which Debian's package runs when it is installed. Creates the database with a new
 * certificate authority and returns the tool's output, or undefined if the database already exists.
 */
export function createQnetdStore<W extends OsWorld>(ctx: Context<W>, host: string): string | undefined {
  const { files = {} } = ctx.world.os[host] ?? {};
  if (files[CERTIFICATES.server]) return undefined;
  const heading = files[QNETD_STORE] ? '' : `Creating ${QNETD_STORE}\n`;
  const authority = `CA ${ctx.randomInt('pvecm.authority', 1, 0x7fffffff)} of ${host}\n`;
  for (const path of [CERTIFICATES.server, CERTIFICATES.exported]) {
    putFile(ctx, host, path, authority);
    localFileSystem.chmod(ctx, host, path, 0o640);
  }
  return heading + CREATED;
}
