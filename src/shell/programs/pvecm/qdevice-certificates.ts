/** Simulates the output and files of the QDevice certificate tools. The texts were recorded from version 3.0.3. */

import { dropFile } from '#simulator/os/files/local-space.ts';
import { CERTIFICATES, QDEVICE_STORE, QNETD_STORE } from '#simulator/quorum/qdevice-requirements.ts';
import type { ShellContext } from '../../types.ts';
import { writeLocalFile } from './cluster-files.ts';

/** The only line that creating a store writes to stderr. */
export const EMPTY_PASSWORD = 'password file contains no data';

function has(ctx: ShellContext, host: string, path: string): boolean {
  return ctx.world.os[host]?.files[path] !== undefined;
}

/** Whether the node already has a QDevice certificate store from an earlier setup. */
export function hasDeviceStore(ctx: ShellContext, host: string): boolean {
  return has(ctx, host, CERTIFICATES.trusted);
}

/**
 * Creates a node's certificate store with the CA certificate `authority`, and returns the output of
 * `corosync-qdevice-net-certutil -i`.
 */
export function initialiseDevice(ctx: ShellContext, host: string, authority: string): string {
  writeLocalFile(ctx, host, CERTIFICATES.trusted, authority, 0o600);
  return (
    `Creating ${QDEVICE_STORE}\n${EMPTY_PASSWORD}\nCreating new key and cert db\n` +
    `Creating new noise file ${QDEVICE_STORE}/noise.txt\nImporting CA\n`
  );
}

/** The output of creating a certificate request. */
export const CERTIFICATE_REQUEST =
  'Creating new certificate request\n\n\nGenerating key.  This may take a few moments...\n\n' +
  `Certificate request stored in ${QDEVICE_STORE}/qdevice-net-node.crq\n`;

/** Signs the cluster's certificate on the witness, and returns the output of `corosync-qnetd-certutil -s`. */
export function signCertificate(ctx: ShellContext, host: string, cluster: string): string {
  writeLocalFile(ctx, host, `${QNETD_STORE}/cluster-${cluster}.crt`, `certificate of ${cluster}\n`, 0o640);
  return `Signing cluster certificate\nCertificate stored in ${QNETD_STORE}/cluster-${cluster}.crt\n`;
}

/** The output of importing the signed cluster certificate. */
export const CERTIFICATE_IMPORT =
  'Importing signed cluster certificate\n' +
  'Notice: Trust flag u is set automatically if the private key is present.\n' +
  `pk12util: PKCS12 EXPORT SUCCESSFUL\nCertificate stored in ${QDEVICE_STORE}/qdevice-net-node.p12\n`;

/** The output of importing the cluster certificate and key on a node. */
export const KEY_IMPORT = 'Importing cluster certificate and key\npk12util: PKCS12 IMPORT SUCCESSFUL\n';

/** Deletes a certificate store like `rm -rf`. The default is the node's QDevice store. */
export function deleteStore(ctx: ShellContext, host: string, store = QDEVICE_STORE): void {
  const { files = {} } = ctx.world.os[host] ?? {};
  for (const path of Object.keys(files)) {
    if (path === store || path.startsWith(`${store}/`)) dropFile(files, path);
  }
}
