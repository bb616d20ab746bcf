/** `getent`: looks up hosts and user accounts. */

import { parseIpv4 } from '#simulator/hardware/ipv4.ts';
import { nameOfAddress, resolveName } from '#simulator/os/network/names.ts';
import { rejectIfListed } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { wholeWords } from '../system/whole-words.ts';

const NOT_FOUND = 2;
const USAGE_ERROR = 1;
const ADDRESS_WIDTH = 15;

function hostsLine(process: Process, key: string): string | undefined {
  const { world } = process.ctx;
  const address = resolveName(world, process.host, key);
  if (address === undefined) return undefined;
  const name = nameOfAddress(world, process.host, address);
  if (parseIpv4(key) !== undefined && name === undefined) return undefined;
  const shown = [...new Set([name ?? key, ...(parseIpv4(key) === undefined ? [key] : [])])];
  return `${address.padEnd(ADDRESS_WIDTH)} ${shown.join(' ')}\n`;
}

/** Finds a line of `/etc/passwd` by user name or UID. */
function passwdLine(process: Process, key: string): string | undefined {
  const text = process.ctx.world.os[process.host]?.files['/etc/passwd']?.content ?? '';
  const line = text.split('\n').find((row) => [row.split(':')[0], row.split(':')[2]].includes(key));
  return line === undefined ? undefined : `${line}\n`;
}

const DATABASES: Readonly<Record<string, (process: Process, key: string) => string | undefined>> = {
  hosts: hostsLine,
  ahostsv4: hostsLine,
  passwd: passwdLine,
};

function runGetent(process: Process): number {
  const [database, ...keys] = process.args;
  if (database === undefined) {
    process.err(
      "getent: wrong number of arguments\nTry 'getent --help' or 'getent --usage' for more information.\n",
    );
    return USAGE_ERROR;
  }
  const lookUp = Object.hasOwn(DATABASES, database) ? DATABASES[database] : undefined;
  if (lookUp === undefined) {
    rejectIfListed(UNSIMULATED.getent, database);
    process.err(
      `Unknown database: ${database}\nTry 'getent --help' or 'getent --usage' for more information.\n`,
    );
    return USAGE_ERROR;
  }
  const lines = keys.map((key) => lookUp(process, key));
  for (const line of lines) process.out(line ?? '');
  return lines.every((line) => line !== undefined) ? 0 : NOT_FOUND;
}

export const getent: Program = {
  name: 'getent',
  summary: { de: 'Hostnamen und Benutzerkonten nachschlagen', en: 'look up host names and user accounts' },
  run: (process) => syncProgram(() => runGetent(process)),
  complete: (process, words) =>
    wholeWords(words.length <= 2 ? Object.keys(DATABASES) : Object.keys(process.ctx.world.os)),
};
