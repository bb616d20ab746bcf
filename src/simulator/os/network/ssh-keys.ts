/** Simulated SSH keys. They look like real ones but are only text, derived deterministically from the host name. */

import type { FileNode } from '../../hardware/types.ts';
import type { Context } from '../../kernel/types.ts';
import { localFileSystem } from '../files/filesystem.ts';
import { putFile } from '../files/put-file.ts';
import { charactersFrom } from '../stable-ids.ts';
import type { OsWorld } from '../types.ts';

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/**
 * The Base64 length of an RSA key after its fixed prefix: 3072 bits for a host key, 4096 for root on a Proxmox VE
 * node.
 */
const RSA_3072_CHARACTERS = 513;
const RSA_4096_CHARACTERS = 684;

/** The `SHA256:…` fingerprint of a host key. For the key from the installation, it depends only on the host's name. */
export function fingerprintOf(host: string, key = hostKeyOf(host)): string {
  return `SHA256:${charactersFrom(key === hostKeyOf(host) ? `ed25519 ${host}` : key, 43, BASE64)}`;
}

/** Type and key of a host's ED25519 host key, as `known_hosts` has it. */
export function hostKeyOf(host: string): string {
  return `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${charactersFrom(`key ${host}`, 43, BASE64)}`;
}

/** Type and key of a host's RSA host key, which Proxmox VE collects from its nodes. */
export function rsaHostKeyOf(host: string): string {
  return `ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAABgQ${charactersFrom(`rsa ${host}`, RSA_3072_CHARACTERS, BASE64)}=`;
}

/** The public key of a host's root user, as a line for `authorized_keys`. */
export function rootKeyOf(host: string): string {
  const key = charactersFrom(`root ${host}`, RSA_4096_CHARACTERS, BASE64);
  return `ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAACAQ${key}== root@${host}`;
}

const PRIVATE_HEADER = 'Simulated private key for\n';

/** Type and key in a line of a key file, without host names, options or comment. */
export function publicKeyIn(text: string): string | undefined {
  return /ssh-(?:rsa|ed25519) \S+/.exec(text)?.[0];
}

/** Content of the private key file that belongs to a public key. */
export function privateKeyText(publicKey: string): string {
  return `${PRIVATE_HEADER}${publicKey}\n`;
}

/**
 * Returns the public key that belongs to a private key file. Undefined if the file is not a key or is accessible to
 * other users, since OpenSSH then ignores it.
 */
export function loadPrivateKey(file: FileNode | undefined): string | undefined {
  return file?.content.startsWith(PRIVATE_HEADER) && (file.mode & 0o077) === 0
    ? publicKeyIn(file.content)
    : undefined;
}

/** Writes a new key pair to `path` and `path.pub`. */
export function generateKeyPair(
  ctx: Context<OsWorld>,
  host: string,
  path: string,
  type: 'rsa' | 'ed25519',
  comment = `root@${host}`,
): void {
  const key = (type === 'rsa' ? rsaHostKeyOf : hostKeyOf)(
    `${host} ${ctx.randomInt('os.ssh-key', 1, 0x7fffffff)}`,
  );
  putFile(ctx, host, path, privateKeyText(key));
  localFileSystem.chmod(ctx, host, path, 0o600);
  putFile(ctx, host, `${path}.pub`, `${key} ${comment}\n`);
}
