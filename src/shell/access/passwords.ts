/** User passwords: realm `pve` stores them in `/etc/pve/priv/shadow.cfg`, and realm `pam` on each node. */
import type { World } from '../../simulator/cluster.ts';
import { readText } from '../../simulator/ha/live/files.ts';
import { passwordMatches, shadowLine } from '../../simulator/os/shadow.ts';
import { commitFile } from '../../simulator/pmxcfs/replicate.ts';
import type { ShellContext } from '../types.ts';

const PASSWORDS = 'priv/shadow.cfg';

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
  const before = (readText(ctx.world, host, PASSWORDS) ?? '').split('\n');
  const others = before.filter((line) => line !== '' && !line.startsWith(`${name}:`));
  const [, hash = ''] = shadowLine(name, password, 0).split(':');
  const text = [...others, `${name}:${hash}:`].map((line) => `${line}\n`).join('');
  commitFile(ctx, host, PASSWORDS, text, text);
  return undefined;
}
