/**
 * Passwords: realm `pve` stores those of its users in `/etc/pve/priv/shadow.cfg`, and realm `pam` on each node. A
 * directory realm only stores the one with which it binds to its server.
 */
import type { World } from '#simulator/cluster.ts';
import { readText } from '#simulator/ha/live/files.ts';
import { passwordMatches, shadowLine } from '#simulator/os/shadow.ts';
import { entryAt } from '#simulator/pmxcfs/database.ts';
import { commitDirectory, commitFile, commitRemoval } from '#simulator/pmxcfs/replicate.ts';
import type { ShellContext } from '../types.ts';

const PASSWORDS = 'priv/shadow.cfg';
const BIND_PASSWORDS = 'priv/realm';

function partsOf(userid: string): readonly [name: string, realm: string] {
  const at = userid.lastIndexOf('@');
  return [userid.slice(0, at), userid.slice(at + 1)];
}

/** Verifies a user's password on this host. */
export function verifyPassword(world: World, host: string, userid: string, password: string): boolean {
  const [name, realm] = partsOf(userid);
  if (realm === 'pam') return name === 'root' && password === world.os[host]?.rootPassword;
  const lines = (readText(world, host, PASSWORDS) ?? '').split('\n');
  return (
    realm === 'pve' &&
    passwordMatches(
      lines.find((line) => line.startsWith(`${name}:`)),
      password,
    )
  );
}

/** The lines of the password file that belong to other users. */
function otherLines(world: World, host: string, name: string): readonly string[] {
  const lines = (readText(world, host, PASSWORDS) ?? '').split('\n');
  return lines.filter((line) => line !== '' && !line.startsWith(`${name}:`));
}

function writeLines(ctx: ShellContext, host: string, lines: readonly string[]): void {
  const text = lines.map((line) => `${line}\n`).join('');
  commitFile(ctx, host, PASSWORDS, text, text);
}

/** Removes a deleted user's password, so that a new user of the same name does not inherit it. */
export function removePassword(ctx: ShellContext, host: string, userid: string): void {
  const [name, realm] = partsOf(userid);
  if (realm === 'pve' && readText(ctx.world, host, PASSWORDS) !== undefined)
    writeLines(ctx, host, otherLines(ctx.world, host, name));
}

/** Sets a password. Returns an error message on failure. */
export function setPassword(
  ctx: ShellContext,
  host: string,
  userid: string,
  password: string,
): string | undefined {
  const [name, realm] = partsOf(userid);
  const os = ctx.world.os[host];
  if (realm === 'pam') {
    if (name !== 'root' || !os) return `change password failed: user '${name}' does not exist`;
    os.rootPassword = password;
    return undefined;
  }
  if (realm !== 'pve') return "can't set password on auth type";
  const [, hash = ''] = shadowLine(name, password, 0).split(':');
  writeLines(ctx, host, [...otherLines(ctx.world, host, name), `${name}:${hash}:`]);
  return undefined;
}

export function setBindPassword(ctx: ShellContext, host: string, realm: string, password: string): void {
  if (!entryAt(ctx.world.pmxcfs.hosts[host]?.database, BIND_PASSWORDS))
    commitDirectory(ctx, host, BIND_PASSWORDS);
  commitFile(ctx, host, `${BIND_PASSWORDS}/${realm}.pw`, password, password);
}

export function removeBindPassword(ctx: ShellContext, host: string, realm: string): void {
  const path = `${BIND_PASSWORDS}/${realm}.pw`;
  if (readText(ctx.world, host, path) !== undefined) commitRemoval(ctx, host, path);
}
