/** `ssh-keygen`: creates key pairs and removes stale host keys. */

import { localText } from '#simulator/os/files/config-files.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { generateKeyPair } from '#simulator/os/network/ssh-keys.ts';
import { knownHostNames, USER_KNOWN_HOSTS } from '#simulator/pmxcfs/ssh-trust.ts';
import { isDirectory, readFile, writeFile } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { strerror } from '../../strerror.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import type { Options } from '../options.ts';
import { declareOptions, parseOptions } from '../options.ts';

const OPTIONS = declareOptions('-A', '-q', '-R=', '-f=', '-t=', '-b=', '-N=', '-C=');

function removeHost(process: Process, name: string, path: string): number {
  const file = readFile(process, path);
  if (!file.ok) {
    process.err(`Cannot stat ${path}: ${strerror(file.errno)}\n`);
    return 255;
  }
  const lines = file.value.split('\n');
  const isMatch = (line: string) => knownHostNames(line).includes(name.toLowerCase());
  if (!lines.some(isMatch)) {
    process.err(`Host ${name} not found in ${path}\n`);
    return 0;
  }
  const saved = writeFile(process, `${path}.old`, file.value);
  if (!saved.ok) {
    process.err(`mkstemp: ${strerror(saved.errno)}\n`);
    return 255;
  }
  writeFile(process, path, lines.filter((line) => !isMatch(line)).join('\n'));
  for (const [index, line] of lines.entries())
    if (isMatch(line)) process.out(`# Host ${name} found: line ${index + 1}\n`);
  process.out(`${path} updated.\nOriginal contents retained as ${path}.old\n`);
  return 0;
}

function createHostKeys(process: Process): number {
  const { ctx, host } = process;
  const pathOf = (type: string) => `/etc/ssh/ssh_host_${type}_key`;
  const missing = (['rsa', 'ed25519'] as const).filter((type) => !localText(ctx.world, host, pathOf(type)));
  for (const type of missing) generateKeyPair(ctx, host, pathOf(type), type);
  if (missing.length > 0)
    process.out(`ssh-keygen: generating new host keys: ${missing.join(' ').toUpperCase()} \n`);
  return 0;
}

function* createKey(process: Process, options: Options, type: 'rsa' | 'ed25519'): ProgramRun {
  const log = (text: string) => options.has('q') || process.out(text);
  log(`Generating public/private ${type} key pair.\n`);
  const defaultPath = `/root/.ssh/id_${type}`;
  const typed =
    options.value('f') ?? (yield* process.ask(`Enter file in which to save the key (${defaultPath}): `));
  const path = normalise(typed || defaultPath, process.cwd);
  if (!/^\/(root|root\/\.ssh|etc\/ssh|tmp)\/[^/]+$/.test(path) || isDirectory(process, path))
    throw new NotSimulated(`-f ${path}`);
  if (readFile(process, path).ok) {
    process.out(`${path} already exists.\n`);
    if ((yield* process.ask('Overwrite (y/n)? ')) !== 'y') return 1;
  }
  const passphrase =
    options.value('N') ??
    ((yield* process.ask('Enter passphrase (empty for no passphrase): ', true)) ||
      (yield* process.ask('Enter same passphrase again: ', true)));
  if (passphrase) throw new NotSimulated('with a passphrase');
  generateKeyPair(process.ctx, process.host, path, type, options.value('C'));
  log(`Your identification has been saved in ${path}\nYour public key has been saved in ${path}.pub\n`);
  return 0;
}

export const sshKeygen: Program = {
  name: 'ssh-keygen',
  summary: {
    de: 'SSH-Schlüssel erzeugen, Host-Schlüssel entfernen',
    en: 'create SSH keys or remove known host keys',
  },
  *run(process) {
    const parsed = parseOptions(OPTIONS, process.args, { missing: '-BDEFHIKLMOPQUVYZaceghiklmnoprsuvwyz' });
    if (!parsed.ok || parsed.options.operands.length > 0) {
      process.err(parsed.ok ? 'Too many arguments.\n' : `ssh-keygen: ${parsed.message}\n`);
      return 1;
    }
    const { options } = parsed;
    const name = options.value('R');
    if (name !== undefined) return removeHost(process, name, options.value('f') ?? USER_KNOWN_HOSTS);
    if (options.has('A')) return createHostKeys(process);
    const type = options.value('t') ?? 'ed25519';
    if (type !== 'rsa' && type !== 'ed25519') throw new NotSimulated(`-t ${type}`);
    return yield* createKey(process, options, type);
  },
};
