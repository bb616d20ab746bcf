import { kernelReleaseOf } from '#simulator/os/release.ts';
import { readFile } from '../files.ts';
import type { ShellContext } from '../types.ts';

/** Returns the text shown at login: the kernel version line and `/etc/motd`, as PAM prints them. */
export function loginBanner(ctx: ShellContext, host: string): string {
  const os = ctx.world.os[host];
  const kernel = kernelReleaseOf(os);
  const motd = readFile({ ctx, host, cwd: '/' }, '/etc/motd');
  const line = `Linux ${os?.hostname ?? host} ${kernel.release} ${kernel.version} x86_64\n`;
  return line + (motd.ok ? motd.value : '');
}
