/** The SSH client's host key verification and its prompts. */
import { resolveName } from '#simulator/os/network/names.ts';
import { fingerprintOf } from '#simulator/os/network/ssh-keys.ts';
import { hostKeys } from '#simulator/os/network/sshd.ts';
import { changedKeyWarning } from '#simulator/pmxcfs/ssh-trust.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { addKnownHost, lookUpHost } from './ssh-keys.ts';

/** The target of an SSH connection and its options. */
export interface Destination {
  readonly user: string;
  readonly name: string;
  readonly port: number;
  /** Settings of `-o`, with lower-case names. */
  readonly options: ReadonlyMap<string, string>;
}

/** Verifies the server's host key, prompting about an unknown one. Returns false if it is not trusted. */
export function* checkHostKey(
  process: Process,
  call: Destination,
  server: string,
): Generator<Wait, boolean, Resume> {
  const { ctx } = process;
  const name = call.options.get('hostkeyalias')?.toLowerCase() ?? call.name;
  const verdict = lookUpHost(process, name, server, call.options);
  if (verdict === 'known') return true;
  const policy = call.options.get('stricthostkeychecking') ?? 'ask';
  if (verdict !== 'unknown') {
    const isStrict = policy !== 'no' && policy !== 'off';
    process.err(`${changedKeyWarning(name, verdict, isStrict).join('\n')}\n`);
    return !isStrict;
  }
  if (policy === 'ask' && call.options.get('batchmode') === 'yes') return false;
  if (policy === 'yes') {
    process.err(`No ED25519 host key is known for ${call.name} and you have requested strict checking.\n`);
    return false;
  }
  const [key = ''] = hostKeys(ctx.world, server);
  const type = key.startsWith('ssh-rsa') ? 'RSA' : 'ED25519';
  const label = `${name} (${resolveName(ctx.world, process.host, call.name)})`;
  if (policy === 'ask' && !(yield* confirmKey(process, label, type, fingerprintOf(server, key))))
    return false;
  addKnownHost(process, name, key, call.options);
  if (!/^(quiet|fatal|error)$/i.test(call.options.get('loglevel') ?? ''))
    process.err(`Warning: Permanently added '${name}' (${type}) to the list of known hosts.\n`);
  return true;
}

/** OpenSSH asks on `/dev/tty`, so that the data in a pipe is left for the remote command. */
function* askOnTerminal(prompt: string): Generator<Wait, string | null, Resume> {
  return (yield { for: 'line', prompt, fromKeyboard: true })?.line ?? null;
}

function* confirmKey(
  process: Process,
  label: string,
  type: string,
  fingerprint: string,
): Generator<Wait, boolean, Resume> {
  process.err(
    `The authenticity of host '${label}' can't be established.\n${type} key fingerprint is ${fingerprint}.\nThis key is not known by any other names.\n`,
  );
  let answer = yield* askOnTerminal('Are you sure you want to continue connecting (yes/no/[fingerprint])? ');
  while (answer !== null && answer.trim() !== fingerprint && !/^(yes|no)$/i.test(answer.trim())) {
    answer = yield* askOnTerminal("Please type 'yes', 'no' or the fingerprint: ");
  }
  return answer !== null && answer.trim().toLowerCase() !== 'no';
}
